package io.highwater.outbox.consume;

import io.highwater.outbox.consume.BatchHandler.Call;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// What a container calls: has a batch handled while the consumer stays in its group, and notes whether it goes on.
record BatchListener(
        BatchHandler batches, HandlerTimeout timeout, OtherServers otherServers, ConsumerLag lag, Backlog backlog) {
    void onMessages(List<ConsumerRecord<byte[], byte[]>> records, Consumer<?, ?> consumer, Call call) {
        try {
            GroupMembership.keepDuring(() -> batches.handle(records, call), consumer, timeout);
            goesOn();
            backlog.handled(records.size());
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
