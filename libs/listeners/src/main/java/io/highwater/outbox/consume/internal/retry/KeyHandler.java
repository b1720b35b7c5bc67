package io.highwater.outbox.consume.internal.retry;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The listener of a [ConcurrentConsumer].
///
/// Thread-safety: any thread.
public interface KeyHandler {
    /// How many keys each consumer handles at once.
    int concurrentKeys();

    /// Handles the first records of one key, and tells the consumer's queue which are finished and which have failed.
    /// The others come again.
    ///
    /// @param isCancelled true after a stop, a pause, a revocation or a seek
    void handle(List<ConsumerRecord<byte[], byte[]>> records, ConcurrentConsumer consumer, BooleanSupplier isCancelled);

    boolean isStopping();

    /// Aborts the handler on this thread if it is past its time limit, and returns whether it is.
    boolean abortIfOverdue(Thread worker);
}
