package io.highwater.outbox.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.highwater.outbox.consume.internal.failure.RetainingErrorHandler;
import io.highwater.outbox.consume.internal.failure.RetryPolicies;
import io.highwater.outbox.consume.internal.failure.RetryPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;

class RetainingErrorHandlerTest {
    private final List<String> calls = new ArrayList<>();
    private final Runnable listener = () -> calls.add("listener");
    private final RetainingErrorHandler handler = new RetainingErrorHandler(
            (_, _, _) -> calls.add("recoverer"), new RetryPolicies(new RetryPolicy(4), Map.of()));
    private final MockConsumer<String, String> consumer = new MockConsumer<>("earliest");
    private final MessageListenerContainer container =
            new KafkaMessageListenerContainer<>(
                    new DefaultKafkaConsumerFactory<>(Map.of()), new ContainerProperties("notes")) {
                @Override
                public boolean isRunning() {
                    return true;
                }
            };

    @Test
    void remainingRecordsKeepTheOrderOfTheBatch() {
        var remaining = handler.handleBatchAndReturnRemaining(
                new BatchListenerFailedException("no good", 1), batch(4, 2, 5, 0, 3), consumer, container, listener);

        assertThat(remaining).extracting(ConsumerRecord::partition).containsExactly(2, 5, 0, 3);
    }

    @Test
    void aBatchWhoseOffsetsWereRefusedIsNotDeliveredAgain() {
        handler.handleBatch(new CommitFailedException(), batch(0), consumer, container, listener);
        var remaining =
                handler.handleBatchAndReturnRemaining(new TimeoutException(), batch(0), consumer, container, listener);

        assertThat(remaining).isEmpty();
        assertThat(calls).isEmpty();
    }

    @Test
    void afterATimeOutOfTheContainerWhatIsNotCommittedIsReadAgain() {
        var known = new TopicPartition("notes", 0);
        var fresh = new TopicPartition("notes", 1);
        consumer.assign(List.of(known, fresh));
        consumer.updateBeginningOffsets(Map.of(fresh, 0L));
        consumer.commitSync(Map.of(known, new OffsetAndMetadata(3)));
        consumer.assignment().forEach(partition -> consumer.seek(partition, 9));

        assertThatIllegalStateException()
                .isThrownBy(() -> handler.handleOtherException(new TimeoutException(), consumer, container, true));

        assertThat(consumer.position(known)).isEqualTo(3);
        assertThat(consumer.position(fresh)).isZero();
    }

    private static ConsumerRecords<String, String> batch(int... partitions) {
        var records = new LinkedHashMap<TopicPartition, List<ConsumerRecord<String, String>>>();
        for (var partition : partitions) {
            records.put(
                    new TopicPartition("notes", partition),
                    List.of(new ConsumerRecord<>("notes", partition, 0, "", "")));
        }
        return new ConsumerRecords<>(records, Map.of());
    }
}
