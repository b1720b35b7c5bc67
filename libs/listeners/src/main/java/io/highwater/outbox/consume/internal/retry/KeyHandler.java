package io.highwater.outbox.consume.internal.retry;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The listener of a [ConcurrentConsumer].
///
/// Thread-safety: any thread.
public interface KeyHandler {
    /// Returns the number of keys that each consumer handles concurrently.
    int concurrentKeys();

    /// Handles the first records of one key, and marks them as finished or failed in the consumer's queue. Unmarked
    /// records are redelivered.
    ///
    /// @param isCancelled returns true after a stop, a pause, a revocation or a seek
    void handle(List<ConsumerRecord<byte[], byte[]>> records, ConcurrentConsumer consumer, BooleanSupplier isCancelled);

    boolean isStopping();

    /// Aborts the worker's handler if it has exceeded the handler timeout, and returns whether it has.
    boolean abortIfOverdue(Thread worker);
}
