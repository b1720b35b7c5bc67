package io.highwater.console.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class MessageTest {
    @Test
    void aValueThatIsNoTextIsPreviewedByWhatItIs() {
        var avro = record(new byte[] {0, 0, 0, 0, 7, 2});
        assertThat(Message.of(avro).preview()).isEqualTo("binary, 6 bytes");

        avro.headers().add("content-type", "application/avro".getBytes(UTF_8));
        assertThat(Message.of(avro).preview()).isEqualTo("application/avro, 6 bytes");
    }

    @Test
    void anEmptyValueIsNoTombstone() {
        assertThat(Message.of(record(null)).preview()).isEqualTo("tombstone");
        assertThat(Message.of(record(new byte[0])).valueSummary()).isEqualTo("text, 0 bytes");
    }

    private static ConsumerRecord<byte[], byte[]> record(byte[] value) {
        return new ConsumerRecord<>("scans", 0, 0, new byte[] {1}, value);
    }
}
