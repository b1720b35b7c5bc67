package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.failure.DependencyOutages;
import io.highwater.outbox.consume.internal.failure.RecordFailure;
import io.highwater.outbox.consume.internal.retry.RecordKey;
import io.highwater.outbox.consume.internal.retry.RetryingConsumer;
import io.highwater.outbox.consume.internal.transaction.HandlerTimeout;
import java.util.List;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// What a container calls: has a batch handled while the consumer stays in its group, and notes whether it goes on.
public record BatchListener(
        BatchHandler batches,
        HandlerTimeout timeout,
        DependencyOutages otherServers,
        ConsumerLagMetrics lag,
        IntConsumer onHandled) {
    public void onMessages(List<ConsumerRecord<byte[], byte[]>> records, Consumer<?, ?> consumer, Invoker invoker) {
        try {
            GroupKeepAlive.keepDuring(
                    () -> batches.handle(records, invoker),
                    consumer instanceof RetryingConsumer retrying ? retrying.withoutQueue() : consumer,
                    timeout);
            if (consumer instanceof RetryingConsumer retrying) {
                retrying.retryQueue()
                        .complete(records.stream()
                                .map(RecordKey::partitionOf)
                                .distinct()
                                .toList());
            }
            goesOn();
            onHandled.accept(records.size());
        } catch (RecordFailure.Outage e) {
            if (e instanceof RecordFailure.OutageElsewhere) {
                otherServers.down(batches.group(), e);
            }
            lag.pausedBefore(records.subList(records.indexOf(e.getRecord()), records.size()), consumer);
            throw e;
        } catch (RecordFailure.Defect e) {
            goesOn();
            throw e;
        }
    }

    /// The records that waited for the end of an outage may have gone to another instance, with their partitions.
    void onIdle(Consumer<?, ?> consumer) {
        otherServers.up();
        if (lag.isPaused(consumer) && batches.recover()) {
            lag.goesOn();
        }
    }

    private void goesOn() {
        otherServers.up();
        lag.goesOn();
    }
}
