package io.highwater.broker.server.api.fetch;

import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.PartitionReader;
import io.highwater.broker.server.runtime.partition.ReadOutcome;
import io.highwater.broker.server.runtime.shard.Shards;

/// Keeps a fetch from searching the files of partitions for which its answer has no room. A reader that is behind in
/// thousands of partitions would otherwise cost a search in each of them, for every answer.
///
/// Thread-safety: each shard counts for itself, so the result does not depend on which of them is faster.
final class ReadBudget {
    private final int maxBytes;
    private final long[] spent;

    ReadBudget(Shards shards, int maxBytes) {
        this.maxBytes = maxBytes;
        this.spent = new long[shards.all().size()];
    }

    /// How much to read of a partition, or [PartitionReader#NO_RECORDS].
    int allowance(Partition partition, int wantedBytes) {
        return spent[partition.shard().id()] >= Math.max(1, maxBytes)
                ? PartitionReader.NO_RECORDS
                : Math.max(0, Math.min(wantedBytes, maxBytes));
    }

    void spend(Partition partition, ReadOutcome outcome) {
        spent[partition.shard().id()] += outcome.sizeInBytes();
    }
}
