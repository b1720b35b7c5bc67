package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.failure.InPlaceRetries;
import io.highwater.outbox.consume.internal.failure.RecordFailure;
import io.highwater.outbox.consume.internal.failure.RetainingErrorHandler;
import io.highwater.outbox.consume.internal.retry.ConcurrentConsumer;
import io.highwater.outbox.consume.internal.retry.KeyHandler;
import io.highwater.outbox.schema.SetupException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.ListenerUtils;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.util.backoff.BackOffExecution;

/// The counterpart of the [BatchListener] for the workers of a [ConcurrentConsumer]. It handles the records of one key,
/// and passes failures to the container's error handler.
///
/// @param invokers creates the invoker of the application's code for a consumer
public record KeyListener(BatchListener listener, Function<Consumer<?, ?>, Invoker> invokers, int concurrentKeys)
        implements KeyHandler {
    /// @throws SetupException if the container treats a record as finished as soon as its listener returns
    public void checkContainer() {
        if (BatchLimit.Deferral.of(listener.container()) != BatchLimit.Deferral.ALWAYS) {
            throw new SetupException(
                    ("The listener %s cannot have highwater.listener.concurrent-keys above 1, because its container has"
                                    + " a transaction manager, a BatchInterceptor, or an error handler that seeks or is"
                                    + " not the library's. Remove that, or set concurrent-keys=1 for its id or group"
                                    + " below highwater.listener.overrides.")
                            .formatted(listener.container().getListenerId()));
        }
    }

    @Override
    public void handle(
            List<ConsumerRecord<byte[], byte[]>> records, ConcurrentConsumer consumer, BooleanSupplier isCancelled) {
        var turn = new Turn(listener, invokers.apply(consumer), consumer, isCancelled);
        KafkaUtils.setConsumerGroupId(listener.container().getGroupId());
        try {
            turn.invoker().withThreadState(() -> turn.run(records));
        } finally {
            KafkaUtils.clearConsumerGroupId();
            listener.context().otherServers().up();
        }
    }

    @Override
    public boolean isStopping() {
        return !listener.container().isRunning();
    }

    @Override
    public boolean abortIfOverdue(Thread worker) {
        return listener.context().transactions().timeout().abortIfOverdue(worker);
    }

    /// One run of a worker for one key.
    private record Turn(
            BatchListener listener, Invoker invoker, ConcurrentConsumer consumer, BooleanSupplier isCancelled) {
        /// Handles one transaction's worth of records, so that keys take turns.
        void run(List<ConsumerRecord<byte[], byte[]>> records) {
            handle(listener.batches().takesBatches(invoker) ? records : records.subList(0, 1));
        }

        /// Handles the records with in-place retries, until one fails or the run is cancelled.
        private void handle(List<ConsumerRecord<byte[], byte[]>> records) {
            var policy = listener.context().retryPolicies().of(listener.container());
            var retries = new InPlaceRetries(policy);
            var rest = records;
            while (!isCancelled.getAsBoolean()) {
                try {
                    attempt(rest);
                    return;
                } catch (RecordFailure failure) {
                    var finished = rest.indexOf(failure.getRecord());
                    rest = completeFirst(rest, finished);
                    retries = finished > 0 ? new InPlaceRetries(policy) : retries;
                    if (!awaitRetry(failure, rest.getFirst(), retries)) {
                        return;
                    }
                }
            }
        }

        private void attempt(List<ConsumerRecord<byte[], byte[]>> records) {
            var limit = new BatchLimit(
                    listener.context().maxBatchTime(), BatchLimit.Deferral.ALWAYS, isCancelled, System::nanoTime);
            var untried = listener.batches().handle(records, invoker, limit);
            completeFirst(records, records.size() - untried.size());
            listener.goesOn();
        }

        /// Sleeps until an in-place retry. Returns false if the key must release its worker instead.
        private boolean awaitRetry(RecordFailure failure, ConsumerRecord<?, ?> failed, InPlaceRetries retries) {
            var delayMs = retries.nextBackOff(failure);
            if (failure instanceof RecordFailure.Outage outage) {
                listener.waitsFor(outage, consumer);
                errors().handleOutage(outage, retries.failures());
            } else if (delayMs == BackOffExecution.STOP && consumer.retryQueue().contains(failed)) {
                listener.goesOn();
                errors().handleDefect((RecordFailure.Defect) failure, consumer, listener.container());
            }
            return delayMs != BackOffExecution.STOP && sleep(delayMs);
        }

        /// Marks the first `count` records as finished, and returns the rest.
        private List<ConsumerRecord<byte[], byte[]>> completeFirst(
                List<ConsumerRecord<byte[], byte[]>> records, int count) {
            records.subList(0, count).forEach(consumer.retryQueue()::completeRecord);
            return records.subList(count, records.size());
        }

        /// Sleeps for the delay, or until the run is cancelled. Returns false if interrupted.
        private boolean sleep(long delayMs) {
            try {
                ListenerUtils.conditionalSleep(() -> !isCancelled.getAsBoolean(), delayMs);
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private RetainingErrorHandler errors() {
            return (RetainingErrorHandler)
                    Objects.requireNonNull(listener.container().getCommonErrorHandler());
        }
    }
}
