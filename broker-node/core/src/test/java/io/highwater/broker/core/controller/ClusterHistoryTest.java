package io.highwater.broker.core.controller;

import static io.highwater.broker.core.controller.Cluster.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.ImageWriter;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.partition.ReplicationControlManager;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.LeaderlessLog;
import io.highwater.broker.protocol.message.ElectLeadersRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.highwater.broker.protocol.message.UnregisterBrokerRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the controller's invariants over random sequences of cluster events, one sequence per seed.
class ClusterHistoryTest {
    private static final int SEEDS = 150;
    private static final int STEPS = 120;
    private static final int BROKERS = 5;
    private static final List<String> TOPICS = List.of("one", "two", "three");

    /// Broker epoch of each running broker process, by broker id.
    private final Map<Integer, Long> alive = new TreeMap<>();

    private Random random = new Random(0);
    private Cluster cluster = new Cluster(0);
    private long nowMs;

    static LongStream seeds() {
        return LongStream.range(0, SEEDS);
    }

    static LongStream firstSeeds() {
        return seeds().limit(10);
    }

    static LongStream otherSeeds() {
        return seeds().skip(firstSeeds().count());
    }

    @ParameterizedTest
    @MethodSource("firstSeeds")
    void invariantsHold(long seed) {
        begin(seed);

        for (var step = 0; step < STEPS; step++) {
            var before = cluster.image;
            happen();
            check(before);
        }

        allComeBack();
        assertThat(cluster.topic("one").partitions())
                .allSatisfy(partition -> assertThat(partition.isMoving()).isFalse());
        cluster.image.topics().forEach(topic -> assertThat(topic.partitions()).allMatch(PartitionImage::hasLeader));
        assertThat(MetadataImage.EMPTY.apply(ImageWriter.recordsOf(cluster.image)))
                .isEqualTo(cluster.image);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("otherSeeds")
    @Tag("full")
    void theSameHoldsForMoreSeeds(long seed) {
        invariantsHold(seed);
    }

    private void begin(long seed) {
        random = new Random(seed);
        cluster = new Cluster(0);
        cluster.controller.activated(cluster.image, 0);
        IntStream.rangeClosed(1, BROKERS).forEach(this::start);
        TOPICS.forEach(name -> cluster.create(topic(name, 1 + random.nextInt(4), 1 + random.nextInt(4))));
        configure("one", "min.insync.replicas", "2");
        configure("two", "unclean.leader.election.enable", "true");
    }

    // ---- events

    private void happen() {
        nowMs += random.nextInt(400);
        switch (random.nextInt(12)) {
            case 0 -> alive.remove(1 + random.nextInt(BROKERS));
            case 1 -> disconnect(1 + random.nextInt(BROKERS));
            case 2, 3 -> start(1 + random.nextInt(BROKERS));
            case 4 -> stop();
            case 5 -> reassign();
            case 6 -> configure("three", "min.insync.replicas", Integer.toString(1 + random.nextInt(3)));
            case 7 -> elect();
            case 8 -> unregister();
            default -> replicate();
        }
        alive.keySet().forEach(this::hear);
        cluster.commit(cluster.controller.onTime(cluster.image, nowMs));
    }

    private void disconnect(int broker) {
        alive.remove(broker);
        cluster.controller.disconnected(broker, nowMs);
    }

    /// Registers a new broker process, which must be rejected while the previous one is running.
    private void start(int broker) {
        var known = cluster.image.brokers().get(broker);
        var registration = cluster.registration(broker)
                .previousBrokerEpoch(known != null && random.nextBoolean() ? known.epoch() : -1);
        var response =
                cluster.commit(cluster.controller.registerBroker(cluster.image, registration, cluster.log.size()));
        if (response.errorCode() == ErrorCode.NONE.code()) {
            assertThat(alive).doesNotContainKey(broker);
            alive.put(broker, response.brokerEpoch());
            hear(broker);
        }
    }

    private void hear(int broker) {
        var logs = cluster.image.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.hasLeader())
                        .map(partition -> new LeaderlessLog()
                                .topicId(topic.id())
                                .partition(partition.partition())
                                .currentLeaderEpoch(partition.leaderEpoch())))
                .toList();
        cluster.commit(cluster.controller.heartbeat(
                cluster.image, cluster.heartbeat(broker).leaderlessLogs(logs), nowMs));
    }

    private void stop() {
        var broker = 1 + random.nextInt(BROKERS);
        if (alive.containsKey(broker)) {
            while (!cluster.commit(cluster.controller.heartbeat(
                            cluster.image, cluster.heartbeat(broker).wantShutDown(true), nowMs))
                    .shouldShutDown()) {
                assertThat(ReplicationControlManager.leadsAny(cluster.image, broker))
                        .isFalse();
            }
            alive.remove(broker);
        }
    }

    private void unregister() {
        var broker = 1 + random.nextInt(BROKERS);
        if (!alive.containsKey(broker)) {
            cluster.commit(
                    cluster.controller.unregisterBroker(cluster.image, new UnregisterBrokerRequest().brokerId(broker)));
        }
    }

    private void elect() {
        var request =
                new ElectLeadersRequest().electionType((byte) random.nextInt(2)).topicPartitions(null);
        cluster.commit(cluster.controller.electLeaders(cluster.image, request));
    }

    private void reassign() {
        var brokers = new ArrayList<>(cluster.image.brokers().keySet());
        Collections.shuffle(brokers, random);
        var target = brokers.subList(0, Math.min(brokers.size(), 1 + random.nextInt(3)));
        var topic = new ReassignableTopic().name(TOPICS.get(random.nextInt(TOPICS.size())));
        topic.partitions()
                .add(new ReassignablePartition().partitionIndex(0).replicas(random.nextInt(4) == 0 ? null : target));
        var request = new AlterPartitionReassignmentsRequest();
        request.topics().add(topic);
        cluster.commit(cluster.controller.alterPartitionReassignments(cluster.image, request));
    }

    /// Changes each ISR randomly: some followers catch up and some fall behind.
    private void replicate() {
        for (var topic : cluster.image.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.hasLeader() && alive.containsKey(partition.leader())) {
                    var isr = partition.replicas().stream()
                            .filter(id -> id == partition.leader() || (alive.containsKey(id) && random.nextInt(3) > 0))
                            .toArray(Integer[]::new);
                    cluster.alterIsr(topic.name(), partition.partition(), isr);
                }
            }
        }
    }

    private void allComeBack() {
        nowMs += 10 * ControllerSettings.DEFAULTS.sessionTimeoutMs();
        IntStream.rangeClosed(1, BROKERS).filter(id -> !alive.containsKey(id)).forEach(id -> {
            cluster.controller.disconnected(id, nowMs);
            start(id);
        });
        alive.keySet().forEach(this::hear);
        for (var topic : cluster.image.topics()) {
            for (var partition : topic.partitions()) {
                cluster.alterIsr(
                        topic.name(),
                        partition.partition(),
                        partition.replicas().toArray(Integer[]::new));
            }
        }
    }

    private void configure(String topic, String key, String value) {
        var resource = new AlterConfigsResource()
                .resourceType(ConfigResource.Type.TOPIC.id())
                .resourceName(topic);
        resource.configs().add(new AlterableConfig().name(key).value(value));
        var request = new IncrementalAlterConfigsRequest();
        request.resources().add(resource);
        cluster.commit(cluster.controller.incrementalAlterConfigs(cluster.image, request));
    }

    // ---- invariants

    private void check(MetadataImage before) {
        for (var topic : cluster.image.topics()) {
            for (var partition : topic.partitions()) {
                check(partition);
                before.topic(topic.name())
                        .flatMap(old -> old.partition(partition.partition()))
                        .ifPresent(old -> checkSteps(old, partition));
            }
        }
    }

    private void check(PartitionImage partition) {
        assertThat(partition.replicas()).as("%s", partition).isNotEmpty().doesNotHaveDuplicates();
        assertThat(partition.replicas()).as("%s", partition).containsAll(partition.isr());
        assertThat(partition.replicas()).as("%s", partition).containsAll(partition.elr());
        assertThat(Collections.disjoint(partition.isr(), partition.elr()))
                .as("%s", partition)
                .isTrue();
        assertThat(partition.directories()).as("%s", partition).hasSameSizeAs(partition.replicas());
        assertThat(partition.isr())
                .as("%s of %s", partition, cluster.image.brokers())
                .allMatch(id -> cluster.image.brokers().containsKey(id)
                        && cluster.image.brokers().get(id).isActive());
        assertThat(partition.hasLeader())
                .as("%s", partition)
                .isEqualTo(!partition.isr().isEmpty());
        assertThat(partition.hasLeader() ? partition.isr() : List.of(partition.leader()))
                .as("%s", partition)
                .contains(partition.leader());
    }

    private static void checkSteps(PartitionImage before, PartitionImage after) {
        if (before.equals(after)) {
            return;
        }
        assertThat(after.partitionEpoch()).as("%s", after).isGreaterThan(before.partitionEpoch());
        assertThat(after.leaderEpoch()).as("%s", after).isGreaterThanOrEqualTo(before.leaderEpoch());
        var hasOtherLeader = after.leader() != before.leader();
        var lostReplicas = !new HashSet<>(after.replicas()).containsAll(before.replicas());
        if (hasOtherLeader || lostReplicas) {
            assertThat(after.leaderEpoch()).as("%s", after).isGreaterThan(before.leaderEpoch());
        }
    }
}
