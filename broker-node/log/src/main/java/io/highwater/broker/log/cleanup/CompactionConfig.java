package io.highwater.broker.log.cleanup;

/// The topic configs for compaction.
///
/// @param deleteRetentionMs how long a tombstone or marker is kept after it was first cleaned; `delete.retention.ms`
/// @param minDirtyRatio the fraction of the log that must be dirty to trigger compaction; `min.cleanable.dirty.ratio`
/// @param minLagMs how long a record is exempt from compaction; `min.compaction.lag.ms`
/// @param maxLagMs the age at which a dirty record triggers compaction regardless of ratio; `max.compaction.lag.ms`
public record CompactionConfig(long deleteRetentionMs, double minDirtyRatio, long minLagMs, long maxLagMs) {
    public CompactionConfig {
        require("delete.retention.ms", deleteRetentionMs >= 0, "0 or more", deleteRetentionMs);
        require(
                "min.cleanable.dirty.ratio",
                minDirtyRatio >= 0 && minDirtyRatio <= 1,
                "between 0 and 1",
                minDirtyRatio);
        require("min.compaction.lag.ms", minLagMs >= 0, "0 or more", minLagMs);
        require("max.compaction.lag.ms", maxLagMs >= 1, "1 or more", maxLagMs);
    }

    private static void require(String key, boolean allowed, String range, Number value) {
        if (!allowed) {
            throw new IllegalArgumentException("%s must be %s but is %s".formatted(key, range, value));
        }
    }
}
