package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.failure.RecordFailure;
import io.highwater.outbox.consume.internal.retry.ConcurrentConsumer;
import io.highwater.outbox.consume.internal.retry.RecordKey;
import io.highwater.outbox.consume.internal.retry.RetryingConsumer;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;

/// Handles a container's batch while keeping the consumer in its group, and tracks the start and end of outages.
public record BatchListener(
        BatchHandler batches,
        BatchHandler.Context context,
        AbstractMessageListenerContainer<?, ?> container,
        ConsumerLagMetrics lag) {
    public void onMessages(List<ConsumerRecord<byte[], byte[]>> records, Consumer<?, ?> consumer, Invoker invoker) {
        if (!(consumer instanceof ConcurrentConsumer)) { // The workers already have the records.
            invoker.withThreadState(() -> handlePoll(records, consumer, invoker));
        }
    }

    private void handlePoll(List<ConsumerRecord<byte[], byte[]>> records, Consumer<?, ?> consumer, Invoker invoker) {
        try {
            if (consumer instanceof RetryingConsumer retrying) {
                var untried = handle(records, retrying.withoutQueue(), invoker, BatchLimit.Deferral.of(container));
                var partitions =
                        records.stream().map(RecordKey::partitionOf).distinct().toList();
                retrying.retryQueue().completeExcept(partitions, untried, List.of());
            } else {
                handle(records, consumer, invoker, BatchLimit.Deferral.NEVER);
            }
            goesOn();
        } catch (RecordFailure.Outage e) {
            waitsFor(e, consumer);
            lag.measure(records.subList(records.indexOf(e.getRecord()), records.size()), consumer);
            throw e;
        } catch (RecordFailure.Defect e) {
            goesOn();
            throw e;
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> handle(
            List<ConsumerRecord<byte[], byte[]>> records,
            Consumer<?, ?> consumer,
            Invoker invoker,
            BatchLimit.Deferral deferral) {
        var limit = new BatchLimit(context.maxBatchTime(), deferral, () -> !container.isRunning(), System::nanoTime);
        return GroupKeepAlive.keepDuring(
                () -> batches.handle(records, invoker, limit),
                consumer,
                context.transactions().timeout());
    }

    /// Ends the outage of an idle consumer, whose waiting records a rebalance may have moved elsewhere.
    void onIdle(Consumer<?, ?> consumer) {
        context.otherServers().up();
        if (!lag.isPaused(consumer)) {
            return;
        }
        if (consumer instanceof ConcurrentConsumer concurrent && concurrent.isBusy()) {
            lag.measure(List.of(), consumer);
        } else if (batches.recover()) {
            lag.goesOn();
        }
    }

    void waitsFor(RecordFailure.Outage outage, Consumer<?, ?> consumer) {
        if (outage instanceof RecordFailure.OutageElsewhere) {
            context.otherServers().down(batches.group(), outage);
        }
        lag.paused(consumer);
    }

    void goesOn() {
        context.otherServers().up();
        lag.goesOn();
    }
}
