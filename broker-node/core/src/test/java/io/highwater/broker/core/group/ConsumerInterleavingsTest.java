package io.highwater.broker.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.consumer.ConsumerSettings;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Consumers of both protocols join, leave, hang and lose responses in random order, while appends are delayed or fail,
/// topics change and the coordinator is reloaded from a compacted log. No partition may ever have two owners, and
/// finally each must have one. Seeds are chosen as in [GroupInterleavingsTest].
@Tag("full")
class ConsumerInterleavingsTest {
    private static final int STEPS = 500;

    private final GroupHost host = new GroupHost();
    private final List<NewConsumer> modern = new ArrayList<>();
    private final List<ClassicConsumer> classic = new ArrayList<>();
    private final Map<NewConsumer, Long> waiting = new HashMap<>();

    /// Clients that have not yet noticed their removal from the group. No coordinator can stop them from consuming.
    private final Set<Object> zombies = new HashSet<>();

    private Random random;
    private int started;

    /// Returns fewer seeds by default, because each run loads Apache Kafka's coordinator several times.
    static LongStream seeds() {
        return GroupInterleavingsTest.seeds().limit(Long.getLong("core.seeds", 50));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noPartitionHasTwoOwnersAndInTheEndEachHasOne(long seed) {
        random = new Random(seed);
        host.consumerSettings = ConsumerSettings.DEFAULTS.withTimes(10_000, 1_000, random.nextBoolean() ? 0 : 1_000);
        host.topics.put("events", 6);
        host.topics.put("extra-1", 3);
        host.appendsComplete = false;
        IntStream.range(0, random.nextInt(1, 5)).forEach(place -> modern.add(start(place)));
        IntStream.range(0, random.nextInt(3)).forEach(place -> {
            classic.add(new ClassicConsumer(host));
            classic.getLast().instanceId = place == 1 ? "classic" : null;
        });

        for (var step = 0; step < STEPS; step++) {
            step();
            checkOwners();
        }
        settle();

        checkEachPartitionHasItsOwner();
        checkTheLogSaysTheSame();
        host.run(host.coordinator.onResigned(host.nowMs));
        assertThat(host.replies.keySet()).as("answered requests").isEqualTo(host.asked);
        assertThat(host.memory.heldBy(Budget.ANONYMOUS)).isZero();
    }

    private NewConsumer start(int place) {
        var consumer = new NewConsumer(host, "member-" + started++);
        consumer.instanceId = place == 1 ? "static" : null;
        consumer.assignor = random.nextInt(4) == 0 ? "range" : null;
        return consumer;
    }

    private void step() {
        var place = random.nextInt(modern.size());
        var consumer = modern.get(place);
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> talk(consumer, random.nextInt(8) == 0);
            case 5, 6 -> consumer.follow();
            case 7, 8, 9, 10 -> stepOfClassic();
            case 11 -> host.pass(random.nextInt(1_500));
            case 12 -> consumer.resolve();
            case 13, 14 -> upset(place, consumer);
            default -> finishAppend();
        }
    }

    private void talk(NewConsumer consumer, boolean losesAnswer) {
        var token = waiting.remove(consumer);
        if (token == null) {
            waiting.put(consumer, consumer.send(consumer.request()));
        } else if (losesAnswer) {
            consumer.missAnswer();
        } else if (host.isAnswered(token)) {
            consumer.hear((ConsumerGroupHeartbeatResponse) host.reply(token));
        } else {
            waiting.put(consumer, token);
        }
    }

    private void stepOfClassic() {
        if (classic.isEmpty()) {
            return;
        }
        var consumer = classic.get(random.nextInt(classic.size()));
        switch (random.nextInt(40)) {
            case 0 -> consumer.missAnswer();
            case 1 -> consumer.startAnew();
            case 2 -> {
                var id = consumer.id;
                consumer.startAnew();
                host.leave(id);
            }
            default -> consumer.step();
        }
    }

    private void upset(int place, NewConsumer consumer) {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> {
                consumer.leave(consumer.instanceId != null && random.nextBoolean() ? -2 : -1);
                modern.set(place, start(place));
            }
            case 3 -> modern.set(place, start(place));
            case 4 -> consumer.topics = random.nextBoolean() ? List.of("events") : List.of("events", "extra-1");
            case 5 -> consumer.regex = List.of("", "extra-.*", "e.*").get(random.nextInt(3));
            case 6 ->
                host.topics.put(
                        "extra-2",
                        host.topics.named("extra-2").map(Topic::partitionCount).orElse(0) + 1);
            case 7 -> host.topics.delete("extra-2");
            case 8 -> failOver();
            case 9 -> host.deleteGroupLater(GroupHost.GROUP);
            default -> host.pass(random.nextInt(6_000));
        }
    }

    private void finishAppend() {
        if (host.pendingAppends.isEmpty()) {
            return;
        }
        switch (random.nextInt(16)) {
            case 0 -> host.failAppend(ErrorCode.NOT_ENOUGH_REPLICAS);
            case 1 -> {
                host.log.addAll(host.pendingAppends.element().records());
                host.failAppend(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
            }
            default -> host.completeAppend();
        }
    }

    /// Moves the group to a new coordinator, whose log may include a pending append.
    private void failOver() {
        if (!host.pendingAppends.isEmpty() && random.nextBoolean()) {
            host.log.addAll(host.pendingAppends.element().records());
        }
        host.run(host.coordinator.onResigned(host.nowMs));
        KafkaCoordinator.load(host.log);
        if (random.nextBoolean()) {
            host.compact(random.nextBoolean());
        }
        host.restart();
    }

    /// Stops injecting client and log faults, and lets the group stabilize.
    private void settle() {
        host.appendsComplete = true;
        host.completeAppends();
        if (!classic.isEmpty() && random.nextBoolean()) {
            modern.clear();
        }
        for (var round = 0; round < 40; round++) {
            for (var consumer : modern) {
                talk(consumer, false);
                consumer.follow();
                consumer.resolve();
            }
            classic.forEach(ClassicConsumer::step);
            checkOwners();
            host.pass(1_000);
        }
    }

    // ---- invariants

    private void checkOwners() {
        var members = new HashSet<String>();
        host.coordinator.describeConsumerGroup(GroupHost.GROUP).members().forEach(one -> members.add(one.memberId()));
        host.coordinator
                .describeGroup(GroupHost.GROUP, (short) 5)
                .members()
                .forEach(one -> members.add(one.memberId()));
        var owners = new HashMap<Partition, String>();
        modern.forEach(one -> claim(owners, one, one.id, one.owned, members));
        classic.forEach(one -> claim(owners, one, one.id, one.owned, members));
    }

    private void claim(
            Map<Partition, String> owners, Object client, String id, Set<Partition> owned, Set<String> members) {
        if (owned.isEmpty()) {
            zombies.remove(client);
        } else if (!members.contains(id)) {
            zombies.add(client);
        }
        for (var partition : zombies.contains(client) ? Set.<Partition>of() : owned) {
            var other = owners.put(partition, id);
            if (other != null) {
                throw new AssertionError("%s and %s own %s".formatted(other, id, partition));
            }
        }
    }

    private void checkEachPartitionHasItsOwner() {
        var subscribed = new TreeSet<>(Set.of("events"));
        modern.forEach(one -> {
            subscribed.addAll(one.topics);
            subscribed.addAll(host.topics.matching(one.regex));
        });
        var all = subscribed.stream()
                .flatMap(name -> host.topics.named(name).stream())
                .flatMap(topic ->
                        IntStream.range(0, topic.partitionCount()).mapToObj(index -> new Partition(topic.id(), index)))
                .toList();
        assertThat(Stream.concat(
                                modern.stream().map(one -> one.owned),
                                classic.stream().map(one -> one.owned))
                        .flatMap(Set::stream))
                .containsExactlyInAnyOrderElementsOf(all);
        assertThat(host.coordinator.listGroups(List.of("stable"), List.of(modern.isEmpty() ? "classic" : "consumer")))
                .hasSize(1);
    }

    private void checkTheLogSaysTheSame() {
        var before = host.coordinator.describeConsumerGroup(GroupHost.GROUP);
        assertThat(KafkaCoordinator.load(host.log)).isEqualTo(KafkaCoordinator.summary(before));
        host.compact(random.nextBoolean());
        assertThat(KafkaCoordinator.load(host.log)).isEqualTo(KafkaCoordinator.summary(before));

        host.run(host.coordinator.onResigned(host.nowMs));
        host.restart();

        var after = host.coordinator.describeConsumerGroup(GroupHost.GROUP);
        assertThat(KafkaCoordinator.summary(after)).isEqualTo(KafkaCoordinator.summary(before));
        assertThat(after.members()).containsExactlyInAnyOrderElementsOf(before.members());
    }
}
