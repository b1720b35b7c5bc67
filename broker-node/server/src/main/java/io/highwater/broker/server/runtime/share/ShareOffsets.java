package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.core.share.state.StateResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.cluster.EndOffsets;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Computes the start offsets and lag of share groups from their stored states and the partitions' end offsets.
///
/// Thread-safety: any thread.
public final class ShareOffsets {
    private final ShareGroups.Setup node;
    private final ShareStatePersister states;

    /// @param lag the lag, or [ShareState#UNKNOWN], for example if the partition's leader does not respond
    public record Position(SharePartitionKey key, TopicPartition id, StateResult stored, long lag) {}

    ShareOffsets(ShareGroups.Setup node, ShareStatePersister states) {
        this.node = node;
        this.states = states;
    }

    /// Returns the positions on `home`, omitting the partitions of deleted topics.
    public CompletionStage<List<Position>> of(Shard home, List<SharePartitionKey> wanted) {
        var known = new LinkedHashMap<SharePartitionKey, TopicPartition>();
        wanted.forEach(key -> node.metadata()
                .topicName(key.topicId())
                .ifPresent(name -> known.put(key, new TopicPartition(name, key.partition()))));
        List<SharePartitionKey> keys = List.copyOf(known.keySet());
        List<TopicPartition> ids = List.copyOf(known.values());
        return home.ask(() -> states.summarize(home, keys)
                .thenCombine(
                        ends(home, ids),
                        (stored, ends) -> IntStream.range(0, keys.size())
                                .mapToObj(i -> position(keys.get(i), ids.get(i), stored.get(i), ends.get(ids.get(i))))
                                .toList()));
    }

    private static Position position(SharePartitionKey key, TopicPartition id, StateResult stored, @Nullable Long end) {
        return new Position(
                key,
                id,
                stored,
                end == null || stored.error() != ErrorCode.NONE
                        ? ShareState.UNKNOWN
                        : stored.state().lag(end));
    }

    private CompletionStage<Map<TopicPartition, Long>> ends(Shard home, List<TopicPartition> ids) {
        var ends = new ConcurrentHashMap<TopicPartition, Long>();
        return ScatterGather.gather(home, ids, node.shards()::of, id -> {
                    Partition partition = node.partitions().find(id);
                    if (partition != null && partition.isLeader()) {
                        ends.put(id, partition.highWatermark());
                    }
                    return CompletableFuture.completedFuture(id);
                })
                .thenCompose(_ -> new EndOffsets(node.metadata(), node.peers())
                        .ask(
                                home,
                                ids.stream().filter(id -> !ends.containsKey(id)).toList()))
                .thenAccept(ends::putAll)
                .thenApply(_ -> ends);
    }
}
