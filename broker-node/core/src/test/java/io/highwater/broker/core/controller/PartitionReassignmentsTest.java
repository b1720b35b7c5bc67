package io.highwater.broker.core.controller;

import static io.highwater.broker.core.controller.Cluster.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PartitionReassignmentsTest {
    private final Cluster cluster = new Cluster(3);

    @Test
    void theSameReplicasAreFineAndChangeNothing() {
        cluster.create(topic("orders", 1, 2));
        var before = cluster.log.size();

        assertThat(error("orders", 0, replicas(), false)).isEqualTo(ErrorCode.NONE);

        assertThat(cluster.log).hasSize(before);
    }

    @Test
    void theOrderOfReplicasChangesAtOnceAndTheirDirectoriesGoAlong() {
        cluster.create(topic("orders", 1, 2));
        var turned = new ArrayList<>(replicas());
        Collections.reverse(turned);
        var directories = new ArrayList<>(partition().directories());
        Collections.reverse(directories);

        assertThat(error("orders", 0, turned, false)).isEqualTo(ErrorCode.NONE);

        assertThat(replicas()).isEqualTo(turned);
        assertThat(partition().directories()).isEqualTo(directories);
    }

    @Test
    void aPartitionMovesWhenTheNewReplicaIsInSync() {
        cluster.create(topic("orders", 1, 1));
        var old = replicas().getFirst();
        var other = old % 3 + 1;

        assertThat(error("orders", 0, List.of(other), false)).isEqualTo(ErrorCode.NONE);
        assertThat(replicas()).containsExactly(other, old);
        assertThat(partition().leader()).isEqualTo(old);
        assertThat(listed()).singleElement().satisfies(moving -> {
            assertThat(moving.addingReplicas()).containsExactly(other);
            assertThat(moving.removingReplicas()).containsExactly(old);
        });

        assertThat(cluster.alterIsr("orders", 0, old, other)).isEqualTo(ErrorCode.NEW_LEADER_ELECTED);

        assertThat(replicas()).containsExactly(other);
        assertThat(partition().leader()).isEqualTo(other);
        assertThat(partition().isr()).containsExactly(other);
        assertThat(partition().directories()).hasSize(1);
        assertThat(listed()).isEmpty();
    }

    @Test
    void aReassignmentCanBeCancelled() {
        cluster.create(topic("orders", 1, 2));
        var before = partition();
        var third = 6 - before.replicas().getFirst() - before.replicas().getLast();
        error("orders", 0, List.of(third, before.replicas().getFirst()), false);

        assertThat(error("orders", 0, null, false)).isEqualTo(ErrorCode.NONE);

        assertThat(replicas()).containsExactlyInAnyOrderElementsOf(before.replicas());
        assertThat(partition().isr()).isEqualTo(before.isr());
        assertThat(listed()).isEmpty();
    }

    @Test
    void aNewerReassignmentTakesThePlaceOfTheOneUnderWay() {
        cluster.create(topic("orders", 1, 1));
        var old = replicas().getFirst();
        var second = old % 3 + 1;
        var third = second % 3 + 1;
        error("orders", 0, List.of(second), false);

        assertThat(error("orders", 0, List.of(third), false)).isEqualTo(ErrorCode.NONE);

        assertThat(replicas()).containsExactly(third, old);
        assertThat(partition().adding()).containsExactly(third);
        assertThat(partition().removing()).containsExactly(old);
    }

    @Test
    void nothingIsCancelledThatAloneHasTheRecords() {
        cluster.create(topic("orders", 1, 1));
        var old = replicas().getFirst();
        var second = old % 3 + 1;
        var third = second % 3 + 1;
        error("orders", 0, List.of(second, third), true);
        cluster.alterIsr("orders", 0, old, second);
        cluster.commit(cluster.controller.heartbeat(
                cluster.image, cluster.heartbeat(old).wantFence(true), 0));

        assertThat(error("orders", 0, null, false)).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void theReplicationFactorMayOnlyChangeWhereTheRequestAllowsIt() {
        cluster.create(topic("orders", 1, 1));

        assertThat(error("orders", 0, List.of(1, 2), false)).isEqualTo(ErrorCode.INVALID_REPLICATION_FACTOR);
        assertThat(error("orders", 0, List.of(1, 2), true)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void nonsenseIsRefusedByItsName() {
        cluster.create(topic("orders", 1, 1));

        assertThat(error("nobody", 0, List.of(1), false)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(error("orders", 7, List.of(1), false)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(error("orders", 0, List.of(), false)).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        assertThat(error("orders", 0, List.of(9), false)).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        assertThat(error("orders", 0, List.of(1, 1), true)).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        assertThat(error("orders", 0, null, false)).isEqualTo(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS);
    }

    private PartitionImage partition() {
        return cluster.topic("orders").partitions().getFirst();
    }

    private List<OngoingPartitionReassignment> listed() {
        return Controller.listPartitionReassignments(cluster.image, new ListPartitionReassignmentsRequest())
                .topics()
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    private List<Integer> replicas() {
        return partition().replicas();
    }

    private ErrorCode error(String topic, int partition, @Nullable List<Integer> replicas, boolean allowFactor) {
        return ErrorCode.of(reassign(topic, partition, replicas, allowFactor).errorCode());
    }

    private ReassignablePartitionResponse reassign(
            String topic, int partition, @Nullable List<Integer> replicas, boolean allowFactor) {
        var wanted = new ReassignableTopic().name(topic);
        wanted.partitions()
                .add(new ReassignablePartition().partitionIndex(partition).replicas(replicas));
        var request = new AlterPartitionReassignmentsRequest().allowReplicationFactorChange(allowFactor);
        request.topics().add(wanted);
        return cluster.commit(cluster.controller.alterPartitionReassignments(cluster.image, request))
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }
}
