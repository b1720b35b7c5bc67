package io.highwater.broker.server.runtime.shard;

import io.highwater.broker.protocol.TopicPartition;
import java.util.List;

/// The shards of a node, and the assignment of partitions to them.
public final class Shards {
    private final List<Shard> shards;

    /// @param shards at least one shard, ordered by id
    public Shards(List<? extends Shard> shards) {
        this.shards = List.copyOf(shards);
    }

    /// Returns all shards, ordered by id.
    public List<Shard> all() {
        return shards;
    }

    /// Returns the shard that owns a partition and all state bound to it.
    public Shard of(TopicPartition partition) {
        // Consecutive hashes spread a topic's partitions evenly.
        int hash = 31 * partition.topic().hashCode() + partition.partition();
        return shards.get(Math.floorMod(hash ^ (hash >>> 16), shards.size()));
    }

    /// Returns the shard that runs the controller and the node's other singletons.
    public Shard first() {
        return shards.getFirst();
    }
}
