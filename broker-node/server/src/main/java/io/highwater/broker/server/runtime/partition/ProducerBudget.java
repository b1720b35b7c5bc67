package io.highwater.broker.server.runtime.partition;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Limits the total number of idempotent producers that a node's partitions track, because a client may create one per
/// message. Above the limit, the longest idle producers are evicted as if they had expired; a partition accepts any
/// sequence number from an unknown producer. Only the topics with the most producers lose any, so a client cannot evict
/// the producers of a topic that it may not write to. All topics of a tenant count as one.
///
/// Thread-safety: any thread.
final class ProducerBudget {
    private final int limit;
    /// The number of additional producers to evict, so that evictions are rare.
    private final int room;

    private final Usage usage;
    private final UnaryOperator<String> ownerOfTopic;
    private final Shard home;
    private final Partitions partitions;
    private final AtomicInteger remembered = new AtomicInteger();
    private final AtomicBoolean makingRoom = new AtomicBoolean();

    ProducerBudget(int limit, Usage usage, UnaryOperator<String> ownerOfTopic, Shard home, Partitions partitions) {
        this.ownerOfTopic = ownerOfTopic;
        this.limit = limit;
        this.room = limit / 16 + 1;
        this.usage = usage;
        this.home = home;
        this.partitions = partitions;
    }

    /// Adjusts the count of tracked producers, and starts eviction above the limit.
    void changed(int by) {
        usage.changed(by);
        if (remembered.addAndGet(by) > limit && makingRoom.compareAndSet(false, true)) {
            home.execute(this::makeRoom);
        }
    }

    private void makeRoom() {
        partitions
                .askAll(
                        home,
                        partition -> Map.entry(
                                ownerOfTopic.apply(partition.id().topic()),
                                partition.maintenance().producerActivity().toArray()))
                .thenCompose(this::forgetOldest)
                .whenComplete((forgotten, _) -> {
                    makingRoom.set(false);
                    if (forgotten != null && forgotten > 0) {
                        // More producers may have been added meanwhile.
                        changed(0);
                    }
                });
    }

    /// @param activity each partition's topic or tenant, with the time of each producer's last activity
    private CompletionStage<Integer> forgetOldest(List<Map.Entry<String, long[]>> activity) {
        Map<String, long[]> byOwner = activity.stream()
                .collect(groupingBy(
                        Map.Entry::getKey,
                        mapping(Map.Entry::getValue, collectingAndThen(toList(), ProducerBudget::sorted))));
        int[] counts = byOwner.values().stream()
                .mapToInt(times -> times.length)
                .sorted()
                .toArray();
        if (IntStream.of(counts).sum() <= limit) {
            return CompletableFuture.completedFuture(0);
        }
        usage.refused("any");
        int share = share(counts, limit - room);
        return partitions
                .askAll(home, partition -> {
                    long[] times = byOwner.get(ownerOfTopic.apply(partition.id().topic()));
                    return times == null || times.length <= share
                            ? 0
                            : partition.maintenance().forgetProducers(times[times.length - share - 1], 0);
                })
                .thenApply(forgotten ->
                        forgotten.stream().mapToInt(Integer::intValue).sum());
    }

    private static long[] sorted(List<long[]> times) {
        return times.stream().flatMapToLong(LongStream::of).sorted().toArray();
    }

    /// Returns how many producers each topic may keep so that `total` remain. Small topics leave their rest to
    /// others.
    ///
    /// @param counts the number of producers of each topic, in ascending order; their sum exceeds `total`
    private static int share(int[] counts, int total) {
        int left = total;
        int index = 0;
        while (counts[index] <= left / (counts.length - index)) {
            left -= counts[index++];
        }
        return left / (counts.length - index);
    }
}
