package io.highwater.broker.core.group;

import io.highwater.broker.core.group.classic.ClassicSettings;
import io.highwater.broker.core.group.offset.OffsetSettings;

/// The limits and timeouts of a group coordinator.
///
/// @param minSessionTimeoutMs the shortest session timeout that a member may request; `group.min.session.timeout.ms`
/// @param maxSessionTimeoutMs the longest session timeout that a member may request; `group.max.session.timeout.ms`
/// @param initialRebalanceDelayMs how long the first rebalance of an empty group waits for more members;
///     `group.initial.rebalance.delay.ms`
/// @param maxSize the maximum number of members in a group; `group.max.size`
/// @param newMemberJoinTimeoutMs how long a new member may wait for its first join to complete without heartbeats
/// @param offsetMetadataMaxSize the maximum length of an offset's metadata, in characters; `offset.metadata.max.bytes`
/// @param offsetsRetentionMs how long offsets are retained after their last use; `offsets.retention.minutes`
/// @param offsetsExpiryIntervalMs the interval of checks for expired offsets; `offsets.retention.check.interval.ms`
public record GroupSettings(
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int initialRebalanceDelayMs,
        int maxSize,
        int newMemberJoinTimeoutMs,
        int offsetMetadataMaxSize,
        long offsetsRetentionMs,
        long offsetsExpiryIntervalMs)
        implements ClassicSettings, OffsetSettings {

    /// Apache Kafka's defaults.
    public static final GroupSettings DEFAULTS = new GroupSettings(
            6_000, 1_800_000, 3_000, Integer.MAX_VALUE, 300_000, 4_096, 7L * 24 * 60 * 60 * 1_000, 600_000L);

    public GroupSettings {
        if (minSessionTimeoutMs > maxSessionTimeoutMs) {
            throw new IllegalArgumentException(
                    "group.min.session.timeout.ms (%s) must not exceed group.max.session.timeout.ms (%s)"
                            .formatted(minSessionTimeoutMs, maxSessionTimeoutMs));
        }
        if (initialRebalanceDelayMs < 0) {
            throw new IllegalArgumentException(
                    "group.initial.rebalance.delay.ms must not be negative but is " + initialRebalanceDelayMs);
        }
        if (maxSize < 1) {
            throw new IllegalArgumentException("group.max.size must be at least 1 but is " + maxSize);
        }
    }

    public GroupSettings withInitialRebalanceDelayMs(int delayMs) {
        return new GroupSettings(
                minSessionTimeoutMs,
                maxSessionTimeoutMs,
                delayMs,
                maxSize,
                newMemberJoinTimeoutMs,
                offsetMetadataMaxSize,
                offsetsRetentionMs,
                offsetsExpiryIntervalMs);
    }

    public GroupSettings withMaxSize(int size) {
        return new GroupSettings(
                minSessionTimeoutMs,
                maxSessionTimeoutMs,
                initialRebalanceDelayMs,
                size,
                newMemberJoinTimeoutMs,
                offsetMetadataMaxSize,
                offsetsRetentionMs,
                offsetsExpiryIntervalMs);
    }
}
