package io.highwater.listeners.internal.handle;

import io.micrometer.core.instrument.MeterRegistry;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The counter `highwater.consumer.skipped` of records that reach no handler, tagged with group, topic and reason.
///
/// Thread-safety: any thread.
public record SkippedRecordMetrics(MeterRegistry meters) {
    /// Counts a message that the inbox already has.
    void duplicate(String group, ConsumerRecord<?, ?> record) {
        count(group, record, "duplicate");
    }

    /// Counts a message of a type that the listener does not take.
    void unknownType(String group, ConsumerRecord<?, ?> record) {
        count(group, record, "unknown_type");
    }

    private void count(String group, ConsumerRecord<?, ?> record, String reason) {
        meters.counter("highwater.consumer.skipped", "group", group, "topic", record.topic(), "reason", reason)
                .increment();
    }
}
