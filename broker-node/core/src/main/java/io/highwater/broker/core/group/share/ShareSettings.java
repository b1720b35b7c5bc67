package io.highwater.broker.core.group.share;

/// The settings that count for the members of one share group.
///
/// @param sessionTimeoutMs     silence after which a member is removed; `share.session.timeout.ms`
/// @param heartbeatIntervalMs  how often a member reports that waits for nothing; `share.heartbeat.interval.ms`
/// @param assignmentIntervalMs shortest time between two targets; `share.assignment.interval.ms`
/// @param maxSize              most members; `group.share.max.size`
public record ShareSettings(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs, int maxSize) {
    /// Apache Kafka's defaults.
    public static final ShareSettings DEFAULTS = new ShareSettings(45_000, 5_000, 1_000, 200);
}
