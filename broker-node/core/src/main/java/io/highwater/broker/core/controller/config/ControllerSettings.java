package io.highwater.broker.core.controller.config;

import java.util.Map;

/// The controller's defaults, timeouts and limits.
///
/// @param defaultPartitions the partition count of a new topic; `num.partitions`
/// @param defaultReplicationFactor `default.replication.factor`, or if that is not set, the fewest replicas
/// @param deleteTopicsEnabled whether topics may be deleted; `delete.topic.enable`
/// @param staticBrokerConfig the node's static config by Kafka key, with explicitly set keys only
/// @param sessionTimeoutMs how long a broker may miss heartbeats before it is fenced; `broker.session.timeout.ms`
/// @param disconnectGraceMs the timeout after a disconnect, which lets a broker reconnect after a short network fault
/// @param balanceIntervalMs the interval of preferred leader elections, 0 for never;
///     `leader.imbalance.check.interval.seconds` and `auto.leader.rebalance.enable`
/// @param maxReplicasPerBroker `highwater.max.replicas.per.broker`
public record ControllerSettings(
        int defaultPartitions,
        short defaultReplicationFactor,
        boolean deleteTopicsEnabled,
        Map<String, String> staticBrokerConfig,
        long sessionTimeoutMs,
        long disconnectGraceMs,
        long balanceIntervalMs,
        int maxReplicasPerBroker) {
    /// The fewest replicas with which a write can be on two nodes while one node is down.
    public static final int USUAL_REPLICAS = 3;

    private static final long SESSION_TIMEOUT_MS = 1_500;
    private static final long DISCONNECT_GRACE_MS = 100;
    private static final long BALANCE_INTERVAL_MS = 300_000;

    public static final ControllerSettings DEFAULTS = new ControllerSettings(1, (short) 1, true, Map.of());

    /// Creates settings with the default timeouts and no limit on replicas per broker.
    public ControllerSettings(
            int defaultPartitions,
            short defaultReplicationFactor,
            boolean deleteTopicsEnabled,
            Map<String, String> staticBrokerConfig) {
        this(
                defaultPartitions,
                defaultReplicationFactor,
                deleteTopicsEnabled,
                staticBrokerConfig,
                SESSION_TIMEOUT_MS,
                DISCONNECT_GRACE_MS,
                BALANCE_INTERVAL_MS,
                Integer.MAX_VALUE);
    }

    public ControllerSettings {
        if (defaultPartitions < 1) {
            throw new IllegalArgumentException("num.partitions must be at least 1 but is " + defaultPartitions);
        }
        if (defaultReplicationFactor < 1) {
            throw new IllegalArgumentException(
                    "default.replication.factor must be at least 1 but is " + defaultReplicationFactor);
        }
        if (sessionTimeoutMs < 1 || disconnectGraceMs < 0 || balanceIntervalMs < 0) {
            throw new IllegalArgumentException("times must not be negative, and the session time-out at least 1 ms");
        }
        staticBrokerConfig = Map.copyOf(staticBrokerConfig);
    }

    /// Returns the replica count of a new topic whose request names none.
    public int replicationFactorAmong(int brokers) {
        return staticBrokerConfig.containsKey("default.replication.factor")
                ? defaultReplicationFactor
                : Math.max(defaultReplicationFactor, Math.min(USUAL_REPLICAS, brokers));
    }

    /// Whether a broker regains its leaderships soon after it is back in sync. False if the interval is configured.
    public boolean balancesPromptly() {
        return !staticBrokerConfig.containsKey("leader.imbalance.check.interval.seconds");
    }
}
