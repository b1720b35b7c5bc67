package io.highwater.broker.core.group.share;

/// The effective membership settings of one share group.
///
/// @param sessionTimeoutMs how long a member may miss heartbeats before it is removed; `share.session.timeout.ms`
/// @param heartbeatIntervalMs the heartbeat interval of a member with nothing pending; `share.heartbeat.interval.ms`
/// @param assignmentIntervalMs the minimum time between two target assignments; `share.assignment.interval.ms`
/// @param maxSize the maximum number of members; `group.share.max.size`
public record ShareSettings(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs, int maxSize) {
    /// Apache Kafka's defaults.
    public static final ShareSettings DEFAULTS = new ShareSettings(45_000, 5_000, 1_000, 200);
}
