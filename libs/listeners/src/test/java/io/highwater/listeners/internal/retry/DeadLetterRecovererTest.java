package io.highwater.listeners.internal.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.core.KafkaTemplate;

class DeadLetterRecovererTest {
    /// A metadata request of the consumer would wait behind its fetch, for `fetch.max.wait.ms`.
    @ParameterizedTest
    @CsvSource({"0, 0", "5,"})
    void theProducerSaysWhetherADeadLetterCanKeepItsPartition(int original, Integer expected) {
        var producer = new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
        var template = new KafkaTemplate<String, String>(() -> producer) {
            @Override
            public List<PartitionInfo> partitionsFor(String topic) {
                return List.of(new PartitionInfo(topic, 0, null, null, null));
            }
        };
        var consumer = new MockConsumer<String, String>("none") {
            @Override
            public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
                throw new AssertionError("the consumer was asked");
            }
        };

        new DeadLetterRecoverer(template, "notes", _ -> {})
                .accept(
                        new ConsumerRecord<>("notes", original, 7, "key", "value"),
                        consumer,
                        new DeadLetterRecoverer.ListenerFailure("group", "listener", 1, new IllegalStateException()));

        assertThat(producer.history()).extracting(ProducerRecord::partition).containsExactly(expected);
    }
}
