package io.highwater.broker.server.api.fetch;

import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.PartitionReader;
import io.highwater.broker.server.runtime.partition.ReadOutcome;
import io.highwater.broker.server.runtime.shard.Shards;

/// Stops a fetch from searching further partitions' logs once its response is full. Otherwise a consumer that lags in
/// thousands of partitions would cause a search in each of them for every response.
///
/// Thread-safety: each shard has its own count, so the result does not depend on the shards' relative speed.
final class ReadBudget {
    private final int maxBytes;
    private final long[] spent;

    ReadBudget(Shards shards, int maxBytes) {
        this.maxBytes = maxBytes;
        this.spent = new long[shards.all().size()];
    }

    /// Returns the maximum bytes to read from a partition, or [PartitionReader#NO_RECORDS].
    int allowance(Partition partition, int wantedBytes) {
        return spent[partition.shard().id()] >= Math.max(1, maxBytes)
                ? PartitionReader.NO_RECORDS
                : Math.max(0, Math.min(wantedBytes, maxBytes));
    }

    void spend(Partition partition, ReadOutcome outcome) {
        spent[partition.shard().id()] += outcome.sizeInBytes();
    }
}
