package io.highwater.listeners.internal.queue;

import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The records that one worker handles in one transaction. No other turn has their keys until it ends.
///
/// @param account the source that is charged with the turn's time
/// @param isTrial whether the record runs ahead of its turn, to show if an outage concerns other records too
/// @param generation the generation of the read model for which the records were fetched; 0 for other listeners
/// @param left see [TurnHandler.Work#left]. It is thread-safe, because another worker ends the turn of a stuck one
record Turn(
        List<QueuedRecord> queued,
        FairShare.Account account,
        boolean isTrial,
        long startNs,
        int generation,
        Set<ConsumerRecord<byte[], byte[]>> left) {
    TurnHandler.Work work() {
        return new TurnHandler.Work(records(), attempt(), generation, first().redrive != null, left);
    }

    List<ConsumerRecord<byte[], byte[]>> records() {
        return queued.stream().map(each -> each.record).toList();
    }

    QueuedRecord first() {
        return queued.getFirst();
    }

    /// Whether this is the turn of a redrive that an operator has discarded since.
    boolean isWithdrawn() {
        var redrive = first().redrive;
        return redrive != null && redrive.isCancelled();
    }

    /// Returns the number of the first record's attempt, starting at 1.
    int attempt() {
        return first().usedAttempts() + 1;
    }
}
