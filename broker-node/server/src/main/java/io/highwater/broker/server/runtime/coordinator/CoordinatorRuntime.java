package io.highwater.broker.server.runtime.coordinator;

import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.group.CoordinatorPartition;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// This node's coordinators for one internal topic. Routes each request to the coordinator of its key, on that
/// coordinator's shard.
///
/// Thread-safety: may be called from any shard; each coordinator is accessed only on its own shard.
public final class CoordinatorRuntime<H extends CoordinatorShard> {
    private final String topic;
    private final Shards shards;
    private final MetadataCache metadata;
    private final Function<Partition, H> newHost;

    /// The coordinators, indexed by shard id; each map is accessed only on its shard.
    private final List<Map<TopicPartition, H>> hosts;

    public CoordinatorRuntime(String topic, Shards shards, MetadataCache metadata, Function<Partition, H> newHost) {
        this.topic = topic;
        this.shards = shards;
        this.metadata = metadata;
        this.newHost = newHost;
        this.hosts = shards.all().stream()
                .<Map<TopicPartition, H>>map(_ -> new HashMap<>())
                .toList();
    }

    public String topic() {
        return topic;
    }

    /// Returns the id of the node that coordinates a group id or transactional id, or [PartitionImage#NO_LEADER].
    public int nodeOf(String key) {
        return partitionOf(key).map(metadata::leaderOf).orElse(PartitionImage.NO_LEADER);
    }

    /// Returns the partition that a key maps to; empty while the topic does not exist.
    public Optional<TopicPartition> partitionOf(String key) {
        int partitions = metadata.partitionCount(topic);
        return partitions == 0
                ? Optional.empty()
                : Optional.of(new TopicPartition(topic, CoordinatorPartition.of(key, partitions)));
    }

    /// Queries the key's coordinator. If it is unavailable, `refusal` maps the error to the result.
    public <T> CompletionStage<T> ask(
            String key, Function<H, CompletionStage<T>> question, Function<ErrorCode, T> refusal) {
        return partitionOf(key)
                .map(id -> askAt(id, question, refusal))
                .orElseGet(() -> CompletableFuture.completedFuture(refusal.apply(ErrorCode.NOT_COORDINATOR)));
    }

    /// Queries the coordinator of every partition of the topic, like [#ask]; completes on `home`.
    public <T> CompletionStage<List<T>> askAll(
            Shard home, Function<H, CompletionStage<T>> question, Function<ErrorCode, T> refusal) {
        List<TopicPartition> all = IntStream.range(0, metadata.partitionCount(topic))
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        return ScatterGather.gather(home, all, shards::of, id -> askAt(id, question, refusal));
    }

    /// Queries the coordinator of the given partition, like [#ask].
    public <T> CompletionStage<T> askAt(
            TopicPartition id, Function<H, CompletionStage<T>> question, Function<ErrorCode, T> refusal) {
        Shard shard = shards.of(id);
        return shard.ask(() -> {
            H host = hosts.get(shard.id()).get(id);
            ErrorCode unavailable = host == null ? ErrorCode.NOT_COORDINATOR : host.unavailability();
            return host == null || unavailable != ErrorCode.NONE
                    ? CompletableFuture.completedFuture(refusal.apply(unavailable))
                    : question.apply(host);
        });
    }

    /// Runs an action on every coordinator, each on its shard.
    public void tellAll(Consumer<H> news) {
        for (Shard shard : shards.all()) {
            shard.execute(() -> List.copyOf(hosts.get(shard.id()).values()).forEach(news));
        }
    }

    /// Loads a coordinator if the newly led partition belongs to the topic. Must be called on the partition's
    /// shard.
    public void leadershipBegan(Partition partition) {
        if (partition.id().topic().equals(topic)) {
            H host = newHost.apply(partition);
            hosts.get(partition.shard().id()).put(partition.id(), host);
            host.load();
        }
    }

    /// Resigns the partition's coordinator, if it has one. Must be called on the partition's shard.
    public void leadershipEnded(TopicPartition id) {
        H host = hosts.get(shards.of(id).id()).remove(id);
        if (host != null) {
            host.resign();
        }
    }
}
