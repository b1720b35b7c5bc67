package io.highwater.broker.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.partition.ElectionWait;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.EpochStart;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.LeaderlessLog;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.UsedEpoch;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.highwater.broker.protocol.message.ElectLeadersRequest;
import io.highwater.broker.protocol.message.UnregisterBrokerRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests unclean recovery after brokers 1, 2 and 3 have led in epochs 0, 1 and 2, and have all lost power.
class UncleanRecoveryTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Cluster cluster = new Cluster(3);

    private void losePower() {
        cluster.create(Cluster.topic("orders", Map.of("min.insync.replicas", "2"))
                .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(1, 2, 3)))));
        List.of(1, 2, 3).forEach(this::stop);
    }

    /// Log notation: a digit is a record's leader epoch, `|` the high watermark and `-` an expired record.
    @ParameterizedTest
    @CsvSource({
        "the last leader has a new disk,          |0,     |0001, |,     2",
        "only the stale replica has kept its end, 000|,   |0,    |00,   1",
        "the epoch counts before the length,      |00000, |001,  |00,   2",
        "equal logs,                              |00,    |00,   |00,   1",
        "the last leader has committed epoch 0,   |00,    |0111, 000|,  3",
        "a follower knows of that commit,         000|,   |0111, |,     1",
        "an old copy is of a history given up,    |0,     01|1,  0000|, 2",
        "the last leader has an old tail back,    |011,   |,     |000,  1",
        "another has the last leader's records,   |012,   |01,   0000|, 1",
        "all records have expired,                00|,    ----|, |,     2"
    })
    void theBestLogLeadsWhenAllAreKnown(String situation, String first, String second, String third, int best) {
        losePower();
        start(3, third);
        assertThat(waits()).containsExactly(new ElectionWait(ORDERS, List.of(2), false));
        start(2, second);
        assertThat(waits()).containsExactly(new ElectionWait(ORDERS, List.of(1), true));
        start(1, first);

        assertThat(partition().leader()).as(situation).isEqualTo(best);
        assertThat(partition().isRecovering()).isTrue();
        assertThat(waits()).isEmpty();
        assertThat(cluster.alterIsr("orders", 0, 1, 2, 3)).isEqualTo(ErrorCode.NONE);
        assertThat(partition().isRecovering()).isFalse();
    }

    @Test
    void aClusterWithoutEligibleReplicasComparesLogsToo() {
        cluster.commit(List.of(Features.record(Features.ELIGIBLE_LEADER_REPLICAS, (short) 0)));
        losePower();
        start(3, "|");
        start(2, "|00");
        start(1, "|0");

        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void anUncleanElectionTakesTheBestLogThatRuns() {
        losePower();
        start(1, "|0");
        start(2, "|00");
        electUncleanly();

        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void anUnregisteredBrokerIsNotWaitedFor() {
        losePower();
        start(1, "|0");
        start(2, "|00");
        cluster.commit(cluster.controller.unregisterBroker(cluster.image, new UnregisterBrokerRequest().brokerId(3)));

        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void aReportCountsOnlyForItsProcessAndItsLeaderEpoch() {
        losePower();
        start(1, "|000");
        stop(1);
        cluster.register(1);
        cluster.commit(cluster.controller.unfence(cluster.image, 1));
        start(2, "|00");
        send(cluster.heartbeat(2).leaderlessLogs(List.of(log("|00").currentLeaderEpoch(0))));
        start(3, "|0");

        assertThat(waits()).containsExactly(new ElectionWait(ORDERS, List.of(1, 2), true));
    }

    @Test
    void aCleanStopProvesNothingWhenALogDirectoryIsGone() {
        losePower();
        register(cluster.registration(3)
                .previousBrokerEpoch(cluster.heartbeat(3).brokerEpoch())
                .logDirs(List.of()));

        assertThat(partition().elr()).containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource({"2, 3, 3", "1, 2, 3"})
    void besideBrokersOfAnEarlierReleaseTheLastLeaderCounts(int old, int otherOld, int leader) {
        losePower();
        startOld(old);
        startOld(otherOld);
        start(6 - old - otherOld, "|00");

        assertThat(partition().leader()).isEqualTo(leader);
    }

    @Test
    void aLastLeaderWithANewDiskCountsForNoRelease() {
        losePower();
        startOld(2);
        startOld(1);
        register(cluster.registration(3).logDirs(List.of(new Uuid(77, 77))));
        send(cluster.heartbeat(3).leaderlessLogs(List.of(log("|"))));
        assertThat(partition().lastKnownElr()).isEmpty();
        assertThat(waits()).containsExactly(new ElectionWait(ORDERS, List.of(1, 2), true));

        electUncleanly();

        assertThat(partition().leader()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 4, 9, 10", "1, 4, 4, 5", "2, 4, 9, 4", "1, 0, 9, 4", "1, 4, 2, 4", "1, 4, 2147483647, 4"})
    void onlyThePresentLeaderGetsAHigherEpoch(int broker, int currentEpoch, int usedEpoch, int epochAfter) {
        losePower();
        List.of(1, 2, 3).forEach(id -> start(id, "|0"));
        var used = new UsedEpoch()
                .topicId(cluster.topic("orders").id())
                .currentLeaderEpoch(currentEpoch)
                .highestEpoch(usedEpoch);
        send(cluster.heartbeat(broker).usedEpochs(List.of(used)));

        assertThat(partition().leaderEpoch()).isEqualTo(epochAfter);
        assertThat(partition().leader()).isEqualTo(1);
    }

    private void stop(int broker) {
        send(cluster.heartbeat(broker).wantFence(true));
        cluster.controller.disconnected(broker, 0);
    }

    private void start(int broker, String log) {
        cluster.register(broker);
        send(cluster.heartbeat(broker).leaderlessLogs(List.of(log(log))));
    }

    private void startOld(int broker) {
        var registration = cluster.registration(broker);
        registration.features().removeIf(feature -> feature.name().equals(Features.LOG_REPORTS));
        register(registration);
        send(cluster.heartbeat(broker));
    }

    private void register(BrokerRegistrationRequest registration) {
        cluster.commit(cluster.controller.registerBroker(cluster.image, registration, cluster.log.size()));
    }

    private void electUncleanly() {
        cluster.commit(cluster.controller.electLeaders(
                cluster.image, new ElectLeadersRequest().electionType((byte) 1).topicPartitions(null)));
    }

    private LeaderlessLog log(String text) {
        String records = text.replace("|", "");
        return new LeaderlessLog()
                .topicId(cluster.topic("orders").id())
                .currentLeaderEpoch(partition().leaderEpoch())
                .endOffset(records.length())
                .highWatermark(text.indexOf('|'))
                .epochs(records.chars()
                        .filter(Character::isDigit)
                        .distinct()
                        .mapToObj(digit -> new EpochStart().epoch(digit - '0').startOffset(records.indexOf(digit)))
                        .toList());
    }

    private void send(BrokerHeartbeatRequest heartbeat) {
        cluster.commit(cluster.controller.heartbeat(cluster.image, heartbeat, 0));
    }

    private List<ElectionWait> waits() {
        return cluster.controller.electionWaits(cluster.image);
    }

    private PartitionImage partition() {
        return cluster.topic("orders").partitions().getFirst();
    }
}
