package io.highwater.broker.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.highwater.broker.protocol.message.DeleteTopicsResponse;
import io.highwater.broker.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.highwater.broker.protocol.message.ElectLeadersResponse;
import io.highwater.broker.protocol.message.ElectLeadersResponse.PartitionResult;
import io.highwater.broker.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskFullResponsesTest {
    private static final String WHY = "full";
    private static final short REFUSED = ErrorCode.POLICY_VIOLATION.code();
    private static final short FULL = ErrorCode.KAFKA_STORAGE_ERROR.code();

    @Test
    void topicsThatWereRefusedAnywayKeepTheirReason() {
        var refused = new CreatableTopicResult().name("b").errorCode(REFUSED).errorMessage("no");
        var response = new CreateTopicsResponse()
                .topics(List.of(new CreatableTopicResult().name("a").numPartitions(3), refused));

        DiskFullResponses.createTopics(response, WHY);

        assertThat(response.topics())
                .containsExactly(
                        new CreatableTopicResult().name("a").errorCode(FULL).errorMessage(WHY), refused);
    }

    @Test
    void noTopicIsSaidToBeDeleted() {
        var response = new DeleteTopicsResponse()
                .responses(List.of(
                        new DeletableTopicResult().name("a"),
                        new DeletableTopicResult().name("b").errorCode(REFUSED)));

        DiskFullResponses.deleteTopics(response, WHY);

        assertThat(response.responses())
                .extracting(DeletableTopicResult::errorCode)
                .containsExactly(FULL, REFUSED);
    }

    @Test
    void noPartitionIsSaidToHaveAnotherLeader() {
        var partitions = List.of(
                new PartitionResult().partitionId(0),
                new PartitionResult().partitionId(1).errorCode(REFUSED));
        var response = new ElectLeadersResponse()
                .replicaElectionResults(
                        List.of(new ReplicaElectionResult().topic("a").partitionResult(partitions)));

        DiskFullResponses.electLeaders(response, WHY);

        assertThat(partitions).extracting(PartitionResult::errorCode).containsExactly(FULL, REFUSED);
    }

    @Test
    void noPartitionIsSaidToMove() {
        var partitions = List.of(
                new ReassignablePartitionResponse().partitionIndex(0),
                new ReassignablePartitionResponse().partitionIndex(1).errorCode(REFUSED));
        var response = new AlterPartitionReassignmentsResponse()
                .responses(List.of(new ReassignableTopicResponse().name("a").partitions(partitions)));

        DiskFullResponses.alterPartitionReassignments(response, WHY);

        assertThat(partitions)
                .extracting(ReassignablePartitionResponse::errorCode)
                .containsExactly(FULL, REFUSED);
    }
}
