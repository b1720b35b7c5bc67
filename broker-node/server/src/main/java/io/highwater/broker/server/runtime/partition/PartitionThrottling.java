package io.highwater.broker.server.runtime.partition;

import java.util.Map;

/// Decides which replicas of one partition are throttled while they catch up.
///
/// Thread-safety: none; owned by the partition's shard.
public final class PartitionThrottling {
    private final Partition partition;
    private ThrottledReplicas followers = ThrottledReplicas.NONE;
    private ThrottledReplicas leaders = ThrottledReplicas.NONE;

    PartitionThrottling(Partition partition) {
        this.partition = partition;
    }

    /// Reads the throttled replicas from the topic's settings.
    public void configure(Map<String, String> settings) {
        int number = partition.id().partition();
        followers = ThrottledReplicas.of(settings, "follower.replication.throttled.replicas", number);
        leaders = ThrottledReplicas.of(settings, "leader.replication.throttled.replicas", number);
    }

    /// Whether this node, whose id is `nodeId`, is throttled as a follower.
    public boolean isThrottled(int nodeId) {
        return followers.contains(nodeId);
    }

    /// Whether this leader throttles the follower. A throttled leader throttles all followers outside the ISR.
    public boolean isThrottledFor(int follower) {
        return partition.role() instanceof LeaderRole leading
                && leaders.contains(leading.rules().self())
                && isBehind(follower);
    }

    /// Whether this node leads, and the follower is not in sync.
    public boolean isBehind(int follower) {
        return partition.role() instanceof LeaderRole leading
                && !leading.rules().state().inSync().contains(follower);
    }
}
