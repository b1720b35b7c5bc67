package io.highwater.relay.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class QuarantineRecordsTest {
    private final QuarantineRecords records = new QuarantineRecords("outbox_quarantine", "orders");

    @Test
    void theRecordCarriesTheRowAndTheReason() {
        var record = records.record(new QuarantineCause(
                QuarantineCause.Reason.INVALID_TOPIC,
                "not a topic",
                Map.of("id", "i-1", "topic", "a b", "payload", "{}", "type", "OrderPlaced.v1")));

        assertThat(record.topic()).isEqualTo("outbox_quarantine");
        assertThat(record.key()).isEqualTo("i-1".getBytes(UTF_8));
        assertThat(record.value()).isEqualTo("{}".getBytes(UTF_8));
        assertThat(header(record, "hw_reason")).isEqualTo("INVALID_TOPIC");
        assertThat(header(record, "hw_detail")).isEqualTo("not a topic");
        assertThat(header(record, "hw_relay_source")).isEqualTo("orders");
        assertThat(header(record, "hw_column_topic")).isEqualTo("a b");
        assertThat(header(record, "hw_column_type")).isEqualTo("OrderPlaced.v1");
        assertThat(record.headers().lastHeader("hw_payload_truncated")).isNull();
    }

    @Test
    void aPayloadThatWasTooLargeIsCutBetweenCharacters() {
        var payload = "x" + "ü".repeat(1_000_000);

        var record =
                records.record(new QuarantineCause(QuarantineCause.Reason.TOO_LARGE, "", Map.of("payload", payload)));

        assertThat(record.value()).hasSize(900_000 - 1);
        assertThat(payload).startsWith(new String(record.value(), UTF_8));
        assertThat(header(record, "hw_payload_bytes")).isEqualTo("2000001");
        assertThat(header(record, "hw_payload_truncated")).isEqualTo("true");
    }

    @Test
    void theLargestHeadersAreCutOnlyInAnExcerpt() {
        var refusal = new QuarantineCause(QuarantineCause.Reason.TOO_LARGE, "", Map.of("headers", "x".repeat(32_768)));

        var record = records.record(refusal);
        var excerpt = records.excerpt(refusal, record).orElseThrow();

        assertThat(header(record, "hw_column_headers")).hasSize(32_768);
        assertThat(header(excerpt, "hw_columns_truncated")).isEqualTo("headers");
        assertThat(records.excerpt(refusal, excerpt)).isEmpty();
    }

    @Test
    void aRowOfWhichNothingCouldBeReadIsKeyedByItsSource() {
        var record = records.record(new QuarantineCause(QuarantineCause.Reason.MALFORMED_ROW, "no id", Map.of()));

        assertThat(record.key()).isEqualTo("orders".getBytes(UTF_8));
        assertThat(record.value()).isEmpty();
    }

    @Test
    void theLargestBinaryRowIsKeptWhole() {
        var columns = Map.of(
                "binary_topic",
                "scans",
                "binary_key",
                "AP/+".repeat(256),
                "binary_content_type",
                "application/avro",
                "payload",
                "AP/+".repeat(300_000));

        var sent = records.record(new QuarantineCause(QuarantineCause.Reason.UNKNOWN_TOPIC, "", columns));

        var stored = new ConsumerRecord<>(sent.topic(), 0, 0, sent.key(), sent.value());
        sent.headers().forEach(stored.headers()::add);
        assertThat(sent.value()).hasSize(900_000);
        assertThat(QuarantineRecords.wholeColumns(stored)).contains(columns);
    }

    private static String header(ProducerRecord<byte[], byte[]> record, String name) {
        return new String(record.headers().lastHeader(name).value(), UTF_8);
    }
}
