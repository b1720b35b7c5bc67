package io.highwater.listeners.internal.queue;

import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Identifies the records that must stay in order. The records of a partition that have no key count as one key.
public record RecordKey(TopicPartition partition, @Nullable ByteBuffer key) {
    public static RecordKey of(ConsumerRecord<?, ?> record) {
        return new RecordKey(partitionOf(record), record.key() instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : null);
    }

    public static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
