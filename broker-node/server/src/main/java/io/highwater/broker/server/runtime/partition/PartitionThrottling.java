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

    /// Takes the throttled replicas from the settings of the topic.
    public void configure(Map<String, String> settings) {
        int number = partition.id().partition();
        followers = ThrottledReplicas.of(settings, "follower.replication.throttled.replicas", number);
        leaders = ThrottledReplicas.of(settings, "leader.replication.throttled.replicas", number);
    }

    /// Whether this node is throttled as a follower.
    ///
    /// @param nodeId this node
    public boolean isThrottled(int nodeId) {
        return followers.contains(nodeId);
    }

    /// Whether this leader throttles a follower: when the leader is throttled, all that producers do not wait for.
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
