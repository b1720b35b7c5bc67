package io.highwater.broker.core.tier;

/// The view of a replica's log that tiering needs.
public interface TieredLog {
    /// @param copies false while uploads are paused; local retention then equals total retention
    /// @param retentionMs the retention time across both tiers; negative for no limit
    /// @param retentionBytes the retention size across both tiers; negative for no limit
    record Policy(boolean enabled, boolean copies, long retentionMs, long retentionBytes) {
        boolean isTooOld(RemoteLogSegmentMetadata segment, long nowMs) {
            return retentionMs >= 0 && nowMs - segment.newestMs() > retentionMs;
        }
    }

    Policy policy();

    long startOffset();

    /// Returns the first offset on the local disk.
    long localStartOffset();

    long highWatermark();

    long nextOffset();

    /// Returns the leader epoch of an offset, or -1 if it is unknown.
    int epochOf(long offset);

    /// Returns the revision of a manifest that held this log's records before the local start offset, or
    /// [Long#MAX_VALUE] if there are none or it is unknown.
    long coldRevision();

    /// Whether the records before the local start offset were moved to the store, rather than deleted.
    boolean hasAuxState();

    /// Whether the offset lies in a closed segment whose records and transactions no clean election can change.
    boolean canUpload(long offset);

    /// Returns the size of the local log from an offset on, in bytes.
    long bytesFrom(long offset);

    /// Returns the base offset of the first segment that is within local retention, active, or extends past
    /// `limit`.
    long retainedFrom(long limit, long nowMs);
}
