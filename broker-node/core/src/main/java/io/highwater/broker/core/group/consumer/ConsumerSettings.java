package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Assignor;
import java.util.List;

/// The settings that count for one consumer group.
///
/// @param sessionTimeoutMs       silence after which a member is removed; `consumer.session.timeout.ms`
/// @param heartbeatIntervalMs    how often a member reports that waits for nothing; `consumer.heartbeat.interval.ms`
/// @param assignmentIntervalMs   shortest time between two targets; `consumer.assignment.interval.ms`
/// @param maxSize                most members; `group.consumer.max.size`
/// @param regexRefreshIntervalMs how often a regular expression is resolved although no topic has changed;
///                               `group.consumer.regex.refresh.interval.ms`
/// @param assignors              those that members may ask for, the default first; `group.consumer.assignors`
/// @param migration              `group.consumer.migration.policy`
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

    /// Which way a group with members may change its protocol. An empty group always may.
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

    /// The same settings with the times that a group may set for itself.
    public ConsumerSettings withTimes(int sessionMs, int heartbeatMs, int assignmentMs) {
        return new ConsumerSettings(
                sessionMs, heartbeatMs, assignmentMs, maxSize, regexRefreshIntervalMs, assignors, migration);
    }
}
