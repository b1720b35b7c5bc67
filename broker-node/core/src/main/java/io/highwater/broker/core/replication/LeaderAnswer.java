package io.highwater.broker.core.replication;

import io.highwater.broker.protocol.ErrorCode;

/// The leader's response to a follower's fetch.
public sealed interface LeaderAnswer {
    /// A successful fetch, with or without records.
    ///
    /// @param highWatermark the leader's high watermark
    /// @param logStartOffset the leader's log start offset; the follower may delete earlier records
    record Records(long highWatermark, long logStartOffset) implements LeaderAnswer {}

    /// The follower's log has diverged from the leader's.
    ///
    /// @param epoch the leader's latest epoch that is not later than the follower's last epoch
    /// @param endOffset the end offset of that epoch in the leader's log
    record Diverging(int epoch, long endOffset) implements LeaderAnswer {}

    /// The fetch has failed.
    ///
    /// @param logStartOffset the leader's log start offset, if `error` reports that the offset is out of range
    record Refused(ErrorCode error, long logStartOffset) implements LeaderAnswer {}
}
