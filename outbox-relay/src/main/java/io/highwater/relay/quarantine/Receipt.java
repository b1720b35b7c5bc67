package io.highwater.relay.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;
import tools.jackson.databind.json.JsonMapper;

/// Says that a source has sent its held rows of one topic, up to and including the number `upTo`.
record Receipt(String source, String topic, long upTo) implements Resolution {
    /// The header that distinguishes a receipt from a [Decision].
    static final String HEADER = "hw_receipt";

    Receipt {
        Objects.requireNonNull(source, "source");
        Objects.requireNonNull(topic, "topic");
    }

    ProducerRecord<byte[], byte[]> toRecord(String decisionsTopic) {
        var record = new ProducerRecord<>(
                decisionsTopic,
                (source + " " + topic).getBytes(UTF_8),
                JsonMapper.shared().writeValueAsBytes(this));
        record.headers().add(HEADER, new byte[0]);
        return record;
    }
}
