package io.highwater.outbox.consume.internal.retry;

import java.nio.ByteBuffer;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Identifies the records that must stay in order. The records of a partition that have no key count as one key.
public record RecordKey(TopicPartition partition, @Nullable Object key) {
    public static RecordKey of(ConsumerRecord<?, ?> record) {
        return new RecordKey(partitionOf(record), comparable(record.key()));
    }

    /// Returns a key with value equality. Keys of other classes, from an untyped listener's deserializer, may lack
    /// `equals`, so they count as null and keep their order.
    private static @Nullable Object comparable(@Nullable Object key) {
        if (key instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }
        return key instanceof String || key instanceof Number || key instanceof UUID ? key : null;
    }

    public static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
