package io.highwater.outbox.consume.internal.retry;

import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.BackOffExecution;

/// A queued record that has failed, or has not been attempted yet.
///
/// Thread-safety: none.
public final class WaitingRecord {
    /// Estimated heap overhead of a record and of a header, in bytes, including the queue's own objects.
    private static final long RECORD_BYTES = 600;
    private static final long HEADER_BYTES = 100;

    final ConsumerRecord<?, ?> record;
    final long bytes;
    long dueMs;
    private int failures;
    private @Nullable BackOffExecution backOff;

    WaitingRecord(ConsumerRecord<?, ?> record, long dueMs) {
        this.record = record;
        this.bytes = heapBytesOf(record);
        this.dueMs = dueMs;
    }

    /// Counts a failure.
    ///
    /// @param policy supplies the back-off; called only at the first failure
    /// @return milliseconds until the next attempt, or [BackOffExecution#STOP]
    public long fail(Supplier<BackOff> policy) {
        failures++;
        if (backOff == null) {
            backOff = policy.get().start();
        }
        return backOff.nextBackOff();
    }

    public int failures() {
        return failures;
    }

    long offset() {
        return record.offset();
    }

    /// Estimates the heap size. Reading a header's key and value also releases its hold on the fetch buffer.
    private static long heapBytesOf(ConsumerRecord<?, ?> record) {
        long bytes = RECORD_BYTES + Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        for (var header : record.headers()) {
            bytes += HEADER_BYTES + header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }
}
