package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.controller.image.TenantsImage;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The partitions with a replica on this node. Each is accessed only on its own shard.
public final class Partitions {
    private final Shards shards;
    /// The partitions, indexed by shard id; each map is accessed only on its shard.
    private final List<Map<TopicPartition, Partition>> byShard;
    private final ProducerBudget producers;
    private volatile Function<Partition, RemoteTier> tiers = MissingTier::new;
    private volatile TenantStorage tenants = new TenantStorage(() -> TenantsImage.EMPTY);

    /// @param maxProducers the maximum number of idempotent producers tracked across all partitions
    /// @param ofProducers notified of their number, and of early evictions
    /// @param ownerOfTopic maps a topic to its owner; the topics of one owner share a part of that maximum
    public Partitions(Shards shards, int maxProducers, Usage ofProducers, UnaryOperator<String> ownerOfTopic) {
        this.shards = shards;
        this.producers = new ProducerBudget(maxProducers, ofProducers, ownerOfTopic, shards.first(), this);
        this.byShard = shards.all().stream()
                .<Map<TopicPartition, Partition>>map(_ -> new HashMap<>())
                .toList();
    }

    /// Sets the remote tier factory for partitions that are added later.
    public void tierWith(Function<Partition, RemoteTier> opener) {
        tiers = opener;
    }

    /// Sets the tenant storage counter for partitions that are added later.
    public void limitWith(TenantStorage storage) {
        tenants = storage;
    }

    /// Returns a partition, or null if it is absent; must be called on its shard.
    public @Nullable Partition find(TopicPartition id) {
        return byShard.get(shards.of(id).id()).get(id);
    }

    /// Queries every partition of the node on its shard; completes on `home`.
    public <T> CompletionStage<List<T>> askAll(Shard home, Function<Partition, T> question) {
        return ScatterGather.gather(home, shards.all(), shard -> shard, shard -> {
                    List<T> answers = new ArrayList<>();
                    byShard.get(shard.id()).values().forEach(partition -> answers.add(question.apply(partition)));
                    return CompletableFuture.completedFuture(answers);
                })
                .thenApply(parts -> parts.stream().flatMap(List::stream).toList());
    }

    /// Queries all partitions like [#askAll], but lets the shards serve clients in between: 10,000 partitions take
    /// a tenth of a second. A partition that is added or removed meanwhile may be omitted.
    public <T> CompletionStage<List<T>> survey(Shard home, Function<Partition, T> question) {
        return ScatterGather.gather(home, shards.all(), shard -> shard, shard -> surveyOwn(shard, question))
                .thenApply(parts -> parts.stream().flatMap(List::stream).toList());
    }

    private <T> CompletionStage<List<T>> surveyOwn(Shard shard, Function<Partition, T> question) {
        Map<TopicPartition, Partition> own = byShard.get(shard.id());
        var answers = new ArrayList<T>(own.size());
        return ScatterGather.gatherInTurns(shard, new ArrayList<>(own.keySet()), _ -> shard, id -> {
                    Partition partition = own.get(id);
                    if (partition != null) {
                        answers.add(question.apply(partition));
                    }
                    return CompletableFuture.completedFuture(id);
                })
                .thenApply(_ -> answers);
    }

    /// Adds a partition; must be called on its shard.
    public void add(Partition partition) {
        byShard.get(partition.shard().id()).put(partition.id(), partition);
        partition.maintenance().onProducers(producers::changed);
        partition.tiering().openWith(tiers);
        partition.space().joinCount(tenants);
    }

    /// Removes and returns a partition, or null if it is absent; must be called on its shard.
    @Nullable
    public Partition remove(TopicPartition id) {
        Partition removed = byShard.get(shards.of(id).id()).remove(id);
        if (removed != null) {
            producers.changed(-removed.maintenance().producers());
            removed.maintenance().onProducers(_ -> {});
            removed.space().leaveCount();
        }
        return removed;
    }
}
