package io.highwater.broker.core.group;

/// Maps a group id to its partition of `__consumer_offsets`. Clients and tools rely on the mapping being Kafka's.
public final class CoordinatorPartition {
    private CoordinatorPartition() {}

    /// Returns the coordinator partition of a group. The hash is [String#hashCode], whose minimum value has no
    /// absolute value and maps to 0.
    public static int of(String groupId, int partitions) {
        var hash = groupId.hashCode();
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions;
    }
}
