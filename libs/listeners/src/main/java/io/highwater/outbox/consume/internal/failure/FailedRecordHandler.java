package io.highwater.outbox.consume.internal.failure;

import io.highwater.outbox.consume.internal.retry.RetryQueue;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.kafka.listener.ConsumerAwareRecordRecoverer;
import org.springframework.kafka.listener.RetryListener;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.BackOffExecution;

/// Schedules the retry of each failed record in the [RetryQueue], or passes the record to the recoverer. Spring's own
/// tracker follows only one record per partition, and sleeps on the consumer's thread.
record FailedRecordHandler(
        ConsumerAwareRecordRecoverer recoverer,
        Predicate<RecordFailure.Defect> isRetryable,
        Function<RecordFailure.Defect, BackOff> backOffs,
        List<RetryListener> listeners) {
    private static final long AFTER_FAILED_RECOVERY_MS = 5_000;

    /// @param defects the failures, whose records must already be in the queue
    void handle(List<RecordFailure.Defect> defects, RetryQueue queue, Consumer<?, ?> consumer) {
        // Stop recovering after a failure: each can last the producer's whole timeout, and the consumer must poll.
        var recovererWorks = true;
        for (var defect : defects) {
            var record = defect.record();
            var waiting = queue.find(record).orElse(null);
            if (waiting == null) {
                continue;
            }
            if (Causes.causeOf(defect) instanceof NackException nack) {
                queue.postpone(waiting, nack.sleep().toMillis());
                continue;
            }
            var delayMs = waiting.fail(() -> backOffs.apply(defect));
            listeners.forEach(listener -> listener.failedDelivery(record, defect, waiting.failures()));
            if (delayMs != BackOffExecution.STOP && isRetryable.test(defect)) {
                queue.postpone(waiting, delayMs);
            } else if (recovererWorks && recover(defect, consumer)) {
                queue.remove(waiting);
            } else {
                recovererWorks = false;
                queue.postpone(waiting, AFTER_FAILED_RECOVERY_MS);
            }
        }
    }

    private boolean recover(RecordFailure.Defect defect, Consumer<?, ?> consumer) {
        try {
            recoverer.accept(defect.record(), consumer, defect);
            listeners.forEach(listener -> listener.recovered(defect.record(), defect));
            return true;
        } catch (RuntimeException e) {
            listeners.forEach(listener -> listener.recoveryFailed(defect.record(), defect, e));
            return false;
        }
    }
}
