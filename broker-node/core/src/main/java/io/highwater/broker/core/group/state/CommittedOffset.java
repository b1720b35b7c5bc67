package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.coordinator.OffsetCommitValue;

/// A group's committed offset for one partition.
///
/// @param offset the next offset to read
/// @param leaderEpoch the leader epoch of the last record read, -1 if unknown
/// @param metadata the client's metadata string; may be empty
/// @param commitTimestampMs when the commit arrived
/// @param expireTimestampMs the expiry time that an old client has set, or -1 to use the coordinator's retention
/// @param topicId the topic id; zero in records of older versions
public record CommittedOffset(
        long offset, int leaderEpoch, String metadata, long commitTimestampMs, long expireTimestampMs, Uuid topicId) {

    public static CommittedOffset of(OffsetCommitValue value) {
        return new CommittedOffset(
                value.offset(),
                value.leaderEpoch(),
                value.metadata(),
                value.commitTimestamp(),
                value.expireTimestamp(),
                value.topicId());
    }

    /// Returns an equal offset that saves memory by sharing the empty string and the other offset's topic id.
    CommittedOffset sharing(CommittedOffset other) {
        return new CommittedOffset(
                offset,
                leaderEpoch,
                metadata.isEmpty() ? "" : metadata,
                commitTimestampMs,
                expireTimestampMs,
                topicId.equals(other.topicId) ? other.topicId : topicId);
    }

    /// Whether this commit has the same values as `earlier`, and follows it by less than `withinMs`.
    boolean repeats(CommittedOffset earlier, long withinMs) {
        var sinceMs = commitTimestampMs - earlier.commitTimestampMs;
        return sinceMs >= 0
                && sinceMs < withinMs
                && offset == earlier.offset
                && leaderEpoch == earlier.leaderEpoch
                && metadata.equals(earlier.metadata)
                && expireTimestampMs == earlier.expireTimestampMs
                && topicId.equals(earlier.topicId);
    }

    /// Whether the offset's explicit expiry time, or else its retention time, has passed.
    ///
    /// @param baseMs the start of the retention time
    public boolean isExpired(long baseMs, long nowMs, long retentionMs) {
        return expireTimestampMs >= 0 ? nowMs >= expireTimestampMs : nowMs - baseMs >= retentionMs;
    }
}
