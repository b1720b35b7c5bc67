package io.highwater.outbox.consume;

import io.highwater.outbox.consume.BatchHandler.Call;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// What a container calls: has a batch handled while the consumer stays in its group, and notes whether it goes on.
record BatchListener(BatchHandler batches, HandlerTimeout timeout, ConsumerLag lag, Backlog backlog) {
    void onMessages(List<ConsumerRecord<byte[], byte[]>> records, Consumer<?, ?> consumer, Call call) {
        try {
            GroupMembership.keepDuring(() -> batches.handle(records, call), consumer, timeout);
            lag.goesOn();
            backlog.handled(records.size());
        } catch (RecordFailure.Outage e) {
            lag.pausedBefore(records.subList(records.indexOf(e.getRecord()), records.size()), consumer);
            throw e;
        } catch (RecordFailure.Defect e) {
            lag.goesOn();
            throw e;
        }
    }

    /// The records that waited for the end of an outage may have gone to another instance, with their partitions.
    void onIdle(Consumer<?, ?> consumer) {
        if (lag.isPaused(consumer) && batches.recover()) {
            lag.goesOn();
        }
    }
}
