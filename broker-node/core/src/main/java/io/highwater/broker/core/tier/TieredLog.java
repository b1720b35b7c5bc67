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

    /// First offset on the disk.
    long localStartOffset();

    long highWatermark();

    long nextOffset();

    /// The leader epoch that wrote an offset; -1 when it is unknown.
    int epochOf(long offset);

    /// The revision of a manifest that had this log's records before the local start. [Long#MAX_VALUE] when there are
    /// none, or it is unknown.
    long coldRevision();

    /// Whether the records before the local start left the disk because the store had them. If not, they were deleted.
    boolean hasAuxState();

    /// Whether the offset lies in a closed segment whose records and transactions no clean election can change.
    boolean canUpload(long offset);

    /// Bytes on the disk from an offset on.
    long bytesFrom(long offset);

    /// The beginning of the first segment that local retention keeps, or that is active or reaches beyond `limit`.
    long retainedFrom(long limit, long nowMs);
}
