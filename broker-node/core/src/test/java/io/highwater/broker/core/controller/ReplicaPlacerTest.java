package io.highwater.broker.core.controller;

import static io.highwater.broker.core.controller.Cluster.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.protocol.message.CreatePartitionsRequest;
import io.highwater.broker.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaPlacerTest {
    private final Cluster cluster = new Cluster(0);

    @Test
    void brokersOfEqualRacksHoldAndLeadEquallyMany() {
        for (var id = 1; id <= 6; id++) {
            start(id, "rack " + (id + 1) / 2);
        }

        cluster.create(topic("orders", 18, 3));

        assertThat(replicas(partitions())).isEqualTo(Map.of(1, 9, 2, 9, 3, 9, 4, 9, 5, 9, 6, 9));
        assertThat(leaders(partitions())).isEqualTo(Map.of(1, 3, 2, 3, 3, 3, 4, 3, 5, 3, 6, 3));
    }

    @Test
    void topicsCreatedOneByOneAreLedInTurn() {
        List.of(1, 2, 3).forEach(id -> start(id, null));

        for (var i = 0; i < 9; i++) {
            cluster.create(topic("t" + i, 1, 3));
        }

        assertThat(leaders(partitions())).isEqualTo(Map.of(1, 3, 2, 3, 3, 3));
    }

    @Test
    void topicsOfOneSizeHaveAKeyOnTheSameBroker() {
        List.of(1, 2, 3).forEach(id -> start(id, null));

        for (var i = 0; i < 4; i++) {
            cluster.create(topic("single" + i, 1, 3));
            cluster.create(topic("t" + i, 6, 3));
        }

        assertThat(cluster.image.topics().stream().filter(topic -> topic.name().startsWith("t")))
                .hasSize(4)
                .allSatisfy(topic -> assertThat(topic.partitions())
                        .extracting(PartitionImage::leader)
                        .containsExactly(1, 2, 3, 1, 2, 3));
    }

    @Test
    void addedPartitionsGoToBrokersThatHaveNone() {
        List.of(1, 2, 3).forEach(id -> start(id, null));
        cluster.create(topic("orders", 6, 2));
        List.of(4, 5, 6).forEach(id -> start(id, null));

        grow("orders", 12);

        assertThat(replicas(partitions())).isEqualTo(Map.of(1, 4, 2, 4, 3, 4, 4, 4, 5, 4, 6, 4));
        assertThat(leaders(partitions())).isEqualTo(Map.of(1, 2, 2, 2, 3, 2, 4, 2, 5, 2, 6, 2));
    }

    @Test
    void manyTopicsTogetherAreSpreadEvenly() {
        for (var id = 1; id <= 6; id++) {
            start(id, "rack " + id % 3);
        }

        for (var i = 0; i < 60; i++) {
            cluster.create(topic("t" + i, 1 + i % 4, 1 + i % 3));
        }

        assertThat(difference(replicas(partitions()))).isLessThanOrEqualTo(1);
        assertThat(difference(leaders(partitions()))).isLessThanOrEqualTo(2);
    }

    /// Uses random clusters, with unequal racks and with brokers that join later.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noReplicaAndNoLeadershipCouldBeWhereThereAreFewer(long seed) {
        var random = new Random(seed);
        for (var round = 0; round < 100; round++) {
            var racks = 1 + random.nextInt(5);
            var count = 1 + random.nextInt(8);
            var test = new ReplicaPlacerTest();
            IntStream.rangeClosed(1, count).forEach(id -> test.start(id, "rack " + random.nextInt(racks)));
            var partitions = 1 + random.nextInt(20);
            test.cluster.create(topic("orders", partitions, 1 + random.nextInt(count)));
            test.assertEven(0);

            IntStream.range(count + 1, count + random.nextInt(4))
                    .forEach(id -> test.start(id, "rack " + random.nextInt(racks)));
            test.grow("orders", partitions + 1 + random.nextInt(20));
            test.assertEven(partitions);
        }
    }

    /// @param first index of the first newly placed partition; earlier partitions cannot move
    private void assertEven(int first) {
        var placed = partitions().subList(first, partitions().size());
        var racks = racks(cluster.image.brokers().keySet()).size();
        assertThat(placed)
                .allSatisfy(partition -> assertThat(racks(partition.replicas()))
                        .hasSize(Math.min(partition.replicas().size(), racks)));
        assertNoneIsBetter(
                replicas(partitions()),
                (from, to) -> placed.stream().map(PartitionImage::replicas).anyMatch(now -> canMove(now, from, to)));
        assertNoneIsBetter(
                leaders(partitions()),
                (from, to) -> placed.stream()
                        .map(PartitionImage::replicas)
                        .anyMatch(now -> now.getFirst().equals(from) && now.contains(to)));
    }

    private boolean canMove(List<Integer> replicas, int from, int to) {
        if (!replicas.contains(from) || replicas.contains(to)) {
            return false;
        }
        var moved = new HashSet<>(replicas);
        moved.remove(from);
        moved.add(to);
        return racks(moved).size() == racks(replicas).size();
    }

    private Set<Optional<String>> racks(Collection<Integer> brokers) {
        return brokers.stream()
                .map(id -> cluster.image.brokers().get(id).rack())
                .collect(Collectors.toSet());
    }

    /// Asserts that no move or chain of moves could shift load to a broker whose load is lower by two or more.
    private void assertNoneIsBetter(Map<Integer, Integer> load, BiPredicate<Integer, Integer> canMove) {
        for (var from : load.keySet()) {
            var reached = new LinkedHashSet<>(List.of(from));
            for (var queue = new ArrayDeque<>(reached); !queue.isEmpty(); ) {
                var next = queue.remove();
                load.keySet().stream()
                        .filter(to -> canMove.test(next, to) && reached.add(to))
                        .forEach(queue::add);
            }
            assertThat(reached)
                    .as("from broker %s of %s", from, load)
                    .allSatisfy(to -> assertThat(load.get(to)).isGreaterThanOrEqualTo(load.get(from) - 1));
        }
    }

    private static int difference(Map<Integer, Integer> load) {
        return Collections.max(load.values()) - Collections.min(load.values());
    }

    private Map<Integer, Integer> replicas(List<PartitionImage> partitions) {
        return count(partitions.stream().flatMap(partition -> partition.replicas().stream()));
    }

    private Map<Integer, Integer> leaders(List<PartitionImage> partitions) {
        return count(partitions.stream().map(partition -> partition.replicas().getFirst()));
    }

    private Map<Integer, Integer> count(Stream<Integer> brokers) {
        var counts = new TreeMap<Integer, Integer>();
        cluster.image.brokers().keySet().forEach(id -> counts.put(id, 0));
        brokers.forEach(id -> counts.merge(id, 1, Integer::sum));
        return counts;
    }

    private void grow(String topic, int partitions) {
        var request = new CreatePartitionsRequest();
        request.topics()
                .add(new CreatePartitionsTopic().name(topic).count(partitions).assignments(null));
        cluster.commit(cluster.controller.createPartitions(cluster.image, request));
    }

    private List<PartitionImage> partitions() {
        return cluster.image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    private void start(int id, @Nullable String rack) {
        var registration = cluster.registration(id).rack(rack);
        cluster.commit(cluster.controller.registerBroker(cluster.image, registration, cluster.log.size()));
        cluster.commit(cluster.controller.unfence(cluster.image, id));
    }
}
