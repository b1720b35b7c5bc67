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

    /// An epoch that is newer than all records ends, like the last one that has any, at the end of the log.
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
