package io.highwater.listeners.internal.queue;

import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Identifies the records that must stay in order. The records of a partition that have no key count as one key.
///
/// @param tenant empty in an application without tenants
public record RecordKey(
        TopicPartition partition, String tenant, @Nullable ByteBuffer key) {
    public static RecordKey of(ConsumerRecord<?, ?> record, String tenant) {
        return new RecordKey(
                partitionOf(record), tenant, record.key() instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : null);
    }

    public static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
