package io.highwater.listeners.internal.redrive;

import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.listeners.internal.queue.KeyQueue;
import io.highwater.listeners.internal.queue.Workers;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Queues redriven records in a typed listener's consumer, where they get the order, the transaction and the retries
/// of a fetched record.
record TypedTarget(Workers workers) implements RedriveTarget {

    @Override
    public Optional<Admission> admit(Collection<ConsumerRecord<byte[], byte[]>> records) {
        workers.update(queue -> queue.watch(records.stream().map(queue::keyOf).toList()));
        return Optional.of(new Admission() {
            @Override
            public CompletableFuture<RedriveResult.Outcome> deliver(ConsumerRecord<byte[], byte[]> record) {
                var outcome = new CompletableFuture<RedriveResult.Outcome>();
                workers.update(queue -> queue.redrive(record, outcome));
                return outcome;
            }

            @Override
            public void close() {
                workers.update(KeyQueue::unwatch);
            }
        });
    }
}
