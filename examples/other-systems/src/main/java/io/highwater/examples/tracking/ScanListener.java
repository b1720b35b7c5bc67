package io.highwater.examples.tracking;

import io.highwater.contracts.MessageType;
import io.highwater.examples.tracking.schema.AvroScan;
import io.highwater.examples.tracking.schema.ProtobufScan;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.LogText;
import io.highwater.outbox.consume.annotation.RecordMapping;
import io.highwater.outbox.consume.annotation.RecordMapping.Preset;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Stores each scan exactly once, whichever system published it, and publishes the parcel's new location.
@Component
class ScanListener {
    private static final Logger LOG = LoggerFactory.getLogger(ScanListener.class);

    private final JdbcClient jdbc;
    private final ParcelPublisher publisher;

    ScanListener(JdbcClient jdbc, ParcelPublisher publisher) {
        this.jdbc = jdbc;
        this.publisher = publisher;
    }

    record Scan(String parcel, String depot) {}

    record Delivery(String parcel) {}

    @MessageType("com.example.parcel.scanned")
    record ParcelScanned(String parcel, String depot) {}

    @KafkaListener(groupId = "tracking-cloudevents", topics = "scans.cloudevents")
    void onCloudEvent(ParcelScanned scan) {
        store(scan.parcel(), scan.depot());
    }

    /// Handles records without an id. The inbox identifies them by their position in the topic.
    @KafkaListener(groupId = "tracking-json", topics = "scans.json")
    @RecordMapping
    void onJson(Scan scan) {
        store(scan.parcel(), scan.depot());
    }

    @KafkaListener(groupId = "tracking-parcel", topics = "outbox.event.parcel")
    @RecordMapping(value = Preset.DEBEZIUM_OUTBOX, types = "ParcelScanned")
    void onOutboxEvent(Scan scan) {
        store(scan.parcel(), scan.depot());
    }

    @KafkaListener(groupId = "tracking-avro", topics = "scans.avro")
    @RecordMapping(deserializerBean = "avroScans", idField = "scanId")
    void onAvro(AvroScan scan) {
        store(scan.getParcel(), scan.getDepot());
    }

    @KafkaListener(groupId = "tracking-protobuf", topics = "scans.protobuf")
    @RecordMapping(deserializerBean = "protobufScans", idField = "scan_id")
    void onProtobuf(ProtobufScan scan) {
        store(scan.getParcel(), scan.getDepot());
    }

    @KafkaListener(groupId = "tracking-deliveries", topics = "deliveries")
    @RecordMapping
    void onDelivery(Delivery delivery) {
        publisher.delivered(delivery.parcel());
    }

    private void store(String parcel, String depot) {
        var city = jdbc.sql("SELECT city FROM depot WHERE code = ?")
                .param(depot)
                .query(String.class)
                .optional()
                .orElseThrow(() -> new IllegalStateException("the scan's depot is not known"));
        jdbc.sql("INSERT INTO scan (parcel, city) VALUES (?, ?)")
                .params(parcel, city)
                .update();
        publisher.moved(parcel, city);
        AfterCommit.run(() -> LOG.info("Parcel {} is in {}", LogText.of(parcel), LogText.of(city)));
    }
}
