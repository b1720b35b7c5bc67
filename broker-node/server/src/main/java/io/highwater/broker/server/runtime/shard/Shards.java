package io.highwater.broker.server.runtime.shard;

import io.highwater.broker.protocol.TopicPartition;
import java.util.List;

/// The shards of a node, and the assignment of partitions to them.
public final class Shards {
    private final List<Shard> shards;

    /// @param shards by id, at least one
    public Shards(List<? extends Shard> shards) {
        this.shards = List.copyOf(shards);
    }

    /// Returns all shards, ordered by id.
    public List<Shard> all() {
        return shards;
    }

    /// The shard that owns a partition and everything that is bound to it.
    public Shard of(TopicPartition partition) {
        // Consecutive, so that the partitions of a topic are spread evenly.
        int hash = 31 * partition.topic().hashCode() + partition.partition();
        return shards.get(Math.floorMod(hash ^ (hash >>> 16), shards.size()));
    }

    /// The shard of the controller and other things a node has once.
    public Shard first() {
        return shards.getFirst();
    }
}
