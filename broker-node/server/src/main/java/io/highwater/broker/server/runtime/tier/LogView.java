package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.TieredLog;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.server.runtime.partition.Partition;

/// A partition as the rules of tiering see it.
record LogView(Partition partition, PartitionLog log) implements TieredLog {
    @Override
    public Policy policy() {
        LogConfig config = log.config();
        return new Policy(
                config.tiering().enabled(),
                config.tiering().copies(),
                config.deletes() ? config.retentionMs() : LogConfig.UNLIMITED,
                config.deletes() ? config.retentionBytes() : LogConfig.UNLIMITED);
    }

    @Override
    public long startOffset() {
        return log.logStartOffset();
    }

    @Override
    public long localStartOffset() {
        return log.localStartOffset();
    }

    @Override
    public long highWatermark() {
        return partition.highWatermark();
    }

    @Override
    public long nextOffset() {
        return log.nextOffset();
    }

    @Override
    public int epochOf(long offset) {
        return log.epochs().epochOf(offset);
    }

    @Override
    public long endOfEpoch(int epoch) {
        return epoch >= log.epochs().latestEpoch()
                ? log.nextOffset()
                : log.endOffsetFor(epoch).endOffset();
    }

    @Override
    public boolean canUpload(long offset) {
        return log.tiering().canUpload(offset, partition.reader().stableOffset());
    }

    @Override
    public long bytesFrom(long offset) {
        return log.tiering().bytesFrom(offset);
    }

    @Override
    public long retainedFrom(long limit, long nowMs) {
        return log.tiering().retainedFrom(limit, nowMs);
    }
}
