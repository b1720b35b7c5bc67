package io.highwater.broker.core.controller;

import static io.highwater.broker.core.controller.Cluster.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.cluster.BrokerReadiness;
import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.topic.TopicPages;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.DescribeTopicPartitionsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests leader election when brokers fail. A replica that may lack committed records needs an unclean election.
class FailOverTest {
    private final Cluster cluster = new Cluster(3);

    FailOverTest() {
        cluster.create(topic("orders", 1, 3));
        configure("min.insync.replicas", "2");
    }

    @Test
    void belowTheMinimumWhoeverLeavesStaysEligible() {
        var order = partition().replicas();
        die(order.get(0));
        assertThat(partition().elr()).isEmpty();
        die(order.get(1));

        assertThat(partition().leader()).isEqualTo(order.get(2));
        assertThat(partition().isr()).containsExactly(order.get(2));
        assertThat(partition().elr()).containsExactly(order.get(1));
    }

    @Test
    void anEligibleReplicaLeadsWhenNobodyIsInSync() {
        var order = partition().replicas();
        order.forEach(this::die);
        assertThat(partition().hasLeader()).isFalse();
        assertThat(partition().isr()).isEmpty();
        assertThat(partition().elr()).containsExactlyInAnyOrder(order.get(1), order.get(2));

        comeBack(order.get(0), true);
        assertThat(partition().hasLeader()).isFalse();
        comeBack(order.get(1), true);

        assertThat(partition().leader()).isEqualTo(order.get(1));
        assertThat(partition().isr()).containsExactly(order.get(1));
        assertThat(partition().isRecovering()).isFalse();
    }

    @Test
    void whoCameBackFromAnUncleanStopIsNotEligible() {
        var order = partition().replicas();
        order.forEach(this::die);

        comeBack(order.get(1), false);
        assertThat(partition().hasLeader()).isFalse();
        assertThat(partition().elr()).containsExactly(order.get(2));
        comeBack(order.get(2), true);

        assertThat(partition().leader()).isEqualTo(order.get(2));
    }

    @Test
    void aBrokerIsReadyAgainOnlyWhenItIsInSync() {
        int follower = partition().replicas().getLast();

        die(follower);
        assertThat(BrokerReadiness.problem(cluster.image, follower)).contains("this broker is fenced or stopping");
        assertThat(BrokerReadiness.problem(cluster.image, partition().leader())).isEmpty();
        comeBack(follower, true);
        assertThat(BrokerReadiness.problem(cluster.image, follower)).contains("1 replicas are not in sync: [orders-0]");
        cluster.alterIsr("orders", 0, 1, 2, 3);

        assertThat(BrokerReadiness.problem(cluster.image, follower)).isEmpty();
    }

    @Test
    void theOnlyReplicaCannotBeBehindAnybody() {
        cluster.create(topic("single", 1, 1));
        int broker = cluster.topic("single").partitions().getFirst().leader();

        die(broker);
        comeBack(broker, false);

        var partition = cluster.topic("single").partitions().getFirst();
        assertThat(partition.leader()).isEqualTo(broker);
        assertThat(partition.isRecovering()).isFalse();
    }

    @Test
    void aTopicMayPreferALeaderWithLessToNone() {
        var order = partition().replicas();
        die(order.get(0));
        die(order.get(1));
        comeBack(order.get(0), true);
        die(order.get(2));
        assertThat(partition().hasLeader()).isFalse();

        configure("unclean.leader.election.enable", "true");

        assertThat(partition().leader()).isEqualTo(order.get(0));
        assertThat(partition().isr()).containsExactly(order.get(0));
        assertThat(partition().isRecovering()).isTrue();
    }

    @Test
    void aLowerMinimumEndsEligibility() {
        var order = partition().replicas();
        die(order.get(0));
        die(order.get(1));

        configure("min.insync.replicas", "1");

        assertThat(partition().elr()).isEmpty();
    }

    @Test
    void eligibleReplicasAreDescribed() {
        var order = partition().replicas();
        order.forEach(this::die);

        var described = new TopicPages(10, _ -> true, _ -> 0)
                .describe(cluster.image, new DescribeTopicPartitionsRequest().responsePartitionLimit(10))
                .topics()
                .getFirst()
                .partitions()
                .getFirst();

        assertThat(described.eligibleLeaderReplicas()).hasSize(2);
        assertThat(described.lastKnownElr()).containsExactly(order.get(2));
        assertThat(described.isrNodes()).isEmpty();
    }

    @Test
    void aReplicaOnABrokenDiskDoesNotLeadUntilItsBrokerIsStartedAnew() {
        var order = partition().replicas();
        die(order.get(1));
        die(order.get(2));
        int last = order.get(0);

        var told = cluster.commit(cluster.controller.takeOffline(
                cluster.image,
                last,
                cluster.image.brokers().get(last).epoch(),
                List.of(new TopicPartition("orders", 0))));
        assertThat(told).isEqualTo(ErrorCode.NONE);
        assertThat(partition().hasLeader()).isFalse();
        cluster.create(topic("other", 1, 1));
        configure("min.insync.replicas", "3");
        assertThat(partition().hasLeader()).isFalse();
        comeBack(last, true);

        assertThat(partition().leader()).isEqualTo(last);
    }

    @Test
    void aReplicaOnABrokenDiskIsNotTakenBackIntoSync() {
        var order = partition().replicas();
        int broken = order.getLast();
        cluster.commit(cluster.controller.takeOffline(
                cluster.image,
                broken,
                cluster.image.brokers().get(broken).epoch(),
                List.of(new TopicPartition("orders", 0))));

        assertThat(cluster.alterIsr("orders", 0, 1, 2, 3)).isEqualTo(ErrorCode.INELIGIBLE_REPLICA);
    }

    @Test
    void replicasInSyncAreOnlyChangedByWhoKnowsTheNewest() {
        var leader = partition().leader();
        var others = partition().replicas().stream().filter(id -> id != leader).toList();
        var request = cluster.alterPartition("orders", 0, leader, others.getFirst());
        var wanted = request.topics().getFirst().partitions().getFirst();

        assertThat(answer(request.brokerEpoch(77))).isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
        request.brokerEpoch(cluster.image.brokers().get(leader).epoch());
        wanted.leaderEpoch(9);
        assertThat(answer(request)).isEqualTo(ErrorCode.NOT_CONTROLLER);
        wanted.leaderEpoch(-1);
        assertThat(answer(request)).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        wanted.leaderEpoch(partition().leaderEpoch()).partitionEpoch(partition().partitionEpoch() - 1);
        assertThat(answer(request)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        wanted.partitionEpoch(partition().partitionEpoch());
        wanted.newIsrWithEpochs().getLast().brokerEpoch(12345);
        assertThat(answer(request)).isEqualTo(ErrorCode.INELIGIBLE_REPLICA);
        wanted.newIsrWithEpochs(wanted.newIsrWithEpochs().subList(1, 2));
        assertThat(answer(request)).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(partition().isr()).hasSize(3);

        assertThat(cluster.alterIsr("orders", 0, leader, others.getFirst())).isEqualTo(ErrorCode.NONE);
        assertThat(partition().isr()).containsExactly(leader, others.getFirst());
        var epoch = partition().partitionEpoch();
        assertThat(cluster.alterIsr("orders", 0, leader, others.getFirst())).isEqualTo(ErrorCode.NONE);
        assertThat(partition().partitionEpoch()).isEqualTo(epoch + 1);

        die(others.getLast());
        assertThat(cluster.alterIsr("orders", 0, leader, others.getLast())).isEqualTo(ErrorCode.INELIGIBLE_REPLICA);
    }

    // ---- helpers

    private ErrorCode answer(io.highwater.broker.protocol.message.AlterPartitionRequest request) {
        var response = cluster.commit(cluster.controller.alterPartition(cluster.image, request, (short) 3));
        return ErrorCode.of(
                response.errorCode() != 0
                        ? response.errorCode()
                        : response.topics().getFirst().partitions().getFirst().errorCode());
    }

    private PartitionImage partition() {
        return cluster.topic("orders").partitions().getFirst();
    }

    private void die(int broker) {
        cluster.commit(cluster.controller.heartbeat(
                cluster.image, cluster.heartbeat(broker).wantFence(true), 0));
        cluster.controller.disconnected(broker, 0);
    }

    /// @param knowsItsEpoch whether the previous process shut down cleanly
    private void comeBack(int broker, boolean knowsItsEpoch) {
        var former = cluster.image.brokers().get(broker).epoch();
        register(cluster.registration(broker).previousBrokerEpoch(knowsItsEpoch ? former : -1));
    }

    private void register(BrokerRegistrationRequest registration) {
        int broker = registration.brokerId();
        cluster.controller.disconnected(broker, 0);
        cluster.commit(cluster.controller.registerBroker(cluster.image, registration, cluster.log.size()));
        cluster.commit(cluster.controller.heartbeat(cluster.image, cluster.heartbeat(broker), 0));
    }

    private void configure(String key, String value) {
        var resource = new AlterConfigsResource()
                .resourceType(ConfigResource.Type.TOPIC.id())
                .resourceName("orders");
        resource.configs().add(new AlterableConfig().name(key).value(value));
        var request = new IncrementalAlterConfigsRequest();
        request.resources().add(resource);
        assertThat(cluster.commit(cluster.controller.incrementalAlterConfigs(cluster.image, request))
                        .responses()
                        .getFirst()
                        .errorCode())
                .isZero();
    }
}
