package io.highwater.broker.server.runtime.partition;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The replicas of a partition that are throttled while they catch up, from `leader.replication.throttled.replicas`
/// (for sending) or `follower.replication.throttled.replicas` (for fetching).
///
/// @param all whether every replica is throttled
/// @param replicas the throttled node ids, unless `all` is set
record ThrottledReplicas(boolean all, Set<Integer> replicas) {
    static final ThrottledReplicas NONE = new ThrottledReplicas(false, Set.of());

    ThrottledReplicas {
        replicas = Set.copyOf(replicas);
    }

    /// Parses a topic's setting for one partition: `*`, or `partition:node` pairs such as `0:1,1:2`.
    static ThrottledReplicas of(Map<String, String> settings, String key, int partition) {
        String value = settings.getOrDefault(key, "");
        if (value.isEmpty()) {
            return NONE;
        }
        if (value.equals("*")) {
            return new ThrottledReplicas(true, Set.of());
        }
        var nodes = new HashSet<Integer>();
        String prefix = partition + ":";
        for (String pair : value.split(",", -1)) {
            if (pair.strip().startsWith(prefix)) {
                nodes.add(Integer.parseInt(pair.strip().substring(prefix.length())));
            }
        }
        return new ThrottledReplicas(false, nodes);
    }

    boolean contains(int node) {
        return all || replicas.contains(node);
    }
}
