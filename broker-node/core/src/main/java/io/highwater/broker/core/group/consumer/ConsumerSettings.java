package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Assignor;
import java.util.List;

/// The effective settings of one consumer group.
///
/// @param sessionTimeoutMs how long a member may miss heartbeats before it is removed; `consumer.session.timeout.ms`
/// @param heartbeatIntervalMs the heartbeat interval of a member with nothing pending; `consumer.heartbeat.interval.ms`
/// @param assignmentIntervalMs the minimum time between two target assignments; `consumer.assignment.interval.ms`
/// @param maxSize the maximum number of members; `group.consumer.max.size`
/// @param regexRefreshIntervalMs how often a regular expression is resolved again although no topic has changed;
///     `group.consumer.regex.refresh.interval.ms`
/// @param assignors the assignors that members may select, the default first; `group.consumer.assignors`
/// @param migration `group.consumer.migration.policy`
public record ConsumerSettings(
        int sessionTimeoutMs,
        int heartbeatIntervalMs,
        int assignmentIntervalMs,
        int maxSize,
        int regexRefreshIntervalMs,
        List<Assignor> assignors,
        MigrationPolicy migration) {
    /// Apache Kafka's defaults.
    public static final ConsumerSettings DEFAULTS = new ConsumerSettings(
            45_000,
            5_000,
            1_000,
            Integer.MAX_VALUE,
            600_000,
            List.of(Assignor.values()),
            MigrationPolicy.BIDIRECTIONAL);

    /// The directions in which a non-empty group may change its protocol. An empty group can always change.
    public enum MigrationPolicy {
        BIDIRECTIONAL,
        UPGRADE,
        DOWNGRADE,
        DISABLED;

        boolean upgrades() {
            return this == BIDIRECTIONAL || this == UPGRADE;
        }

        boolean downgrades() {
            return this == BIDIRECTIONAL || this == DOWNGRADE;
        }
    }

    public ConsumerSettings {
        assignors = List.copyOf(assignors);
        if (assignors.isEmpty()) {
            throw new IllegalArgumentException("group.consumer.assignors must name at least one assignor");
        }
    }

    /// Returns a copy with the timeout and intervals that a group config can override.
    public ConsumerSettings withTimes(int sessionMs, int heartbeatMs, int assignmentMs) {
        return new ConsumerSettings(
                sessionMs, heartbeatMs, assignmentMs, maxSize, regexRefreshIntervalMs, assignors, migration);
    }
}
