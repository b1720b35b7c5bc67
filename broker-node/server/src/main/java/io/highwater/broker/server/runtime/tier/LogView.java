package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.core.tier.TieredLog;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.server.runtime.partition.Partition;
import org.jspecify.annotations.Nullable;

/// Adapts a partition to the [TieredLog] interface of the tiering logic.
final class LogView implements TieredLog {
    private final Partition partition;
    private final PartitionLog log;

    /// The revision of a manifest that has this log's remote records; read from disk on first use.
    private @Nullable Long coldRevision;

    LogView(Partition partition) {
        this.partition = partition;
        this.log = partition.log();
    }

    Partition partition() {
        return partition;
    }

    /// Records that the manifest has this log's records below the local log start offset.
    void agreesWith(Manifest manifest) {
        coldRevision = manifest.revision();
    }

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
    public long coldRevision() {
        if (startOffset() == localStartOffset()) {
            return Long.MAX_VALUE;
        }
        if (coldRevision == null) {
            coldRevision = log.tiering().manifestRevision();
        }
        return coldRevision;
    }

    @Override
    public boolean hasAuxState() {
        return log.tiering().hasAuxState();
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
