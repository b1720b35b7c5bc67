package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.ReplicaLog;
import io.highwater.broker.log.PartitionLog;

/// Adapts a partition's log to the [ReplicaLog] interface of the replication logic.
record LogEpochs(PartitionLog log) implements ReplicaLog {
    @Override
    public long logStartOffset() {
        return log.logStartOffset();
    }

    @Override
    public long nextOffset() {
        return log.nextOffset();
    }

    @Override
    public int lastEpoch() {
        return log.nextOffset() == log.logStartOffset() ? -1 : log.epochs().epochOf(log.nextOffset() - 1);
    }

    /// Returns the end of an epoch. For the log's latest epoch or a newer one, that is the log end offset.
    @Override
    public EpochEnd endOf(int epoch) {
        int latest = log.epochs().latestEpoch();
        if (epoch >= latest) {
            return new EpochEnd(latest, log.nextOffset());
        }
        var end = log.endOffsetFor(epoch);
        return new EpochEnd(end.epoch(), end.endOffset());
    }
}
