package io.highwater.broker.core.controller.config;

import java.util.Map;

/// What the controller uses when a request does not say it.
///
/// @param defaultPartitions        partitions of a topic; `num.partitions`
/// @param defaultReplicationFactor replicas of a partition; `default.replication.factor`
/// @param deleteTopicsEnabled      whether topics may be deleted; `delete.topic.enable`
/// @param staticBrokerConfig       what the node's own configuration sets, by Kafka's key; only what is really set
/// @param sessionTimeoutMs         silence after which a broker is fenced; `broker.session.timeout.ms`
/// @param disconnectGraceMs        the same after a broken connection: time to reconnect after a short fault of the
///                                 network
/// @param balanceIntervalMs        how often leaderships go back to preferred replicas, 0 for never;
///                                 `leader.imbalance.check.interval.seconds` and `auto.leader.rebalance.enable`
/// @param maxReplicasPerBroker     `highwater.max.replicas.per.broker`
public record ControllerSettings(
        int defaultPartitions,
        short defaultReplicationFactor,
        boolean deleteTopicsEnabled,
        Map<String, String> staticBrokerConfig,
        long sessionTimeoutMs,
        long disconnectGraceMs,
        long balanceIntervalMs,
        int maxReplicasPerBroker) {
    private static final long SESSION_TIMEOUT_MS = 1_500;
    private static final long DISCONNECT_GRACE_MS = 100;
    private static final long BALANCE_INTERVAL_MS = 300_000;

    public static final ControllerSettings DEFAULTS = new ControllerSettings(1, (short) 1, true, Map.of());

    /// With the usual times, and brokers of any size.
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

    /// Whether a broker that is in sync again leads before the next round. Not where the operator has set the interval.
    public boolean balancesPromptly() {
        return !staticBrokerConfig.containsKey("leader.imbalance.check.interval.seconds");
    }
}
