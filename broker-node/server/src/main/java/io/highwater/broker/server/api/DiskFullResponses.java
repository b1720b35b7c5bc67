package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AllocateProducerIdsResponse;
import io.highwater.broker.protocol.message.AlterClientQuotasResponse;
import io.highwater.broker.protocol.message.AlterConfigsResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.AlterPartitionResponse;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsResponse;
import io.highwater.broker.protocol.message.AssignReplicasToDirsResponse;
import io.highwater.broker.protocol.message.CreateAclsResponse;
import io.highwater.broker.protocol.message.CreatePartitionsResponse;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.highwater.broker.protocol.message.DeleteAclsResponse;
import io.highwater.broker.protocol.message.DeleteTopicsResponse;
import io.highwater.broker.protocol.message.ElectLeadersResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.protocol.message.UnregisterBrokerResponse;
import io.highwater.broker.protocol.message.UpdateFeaturesResponse;
import java.util.List;

/// Rewrites a controller response when the disk is too full for its records. Nothing was changed, so every entry that
/// reports a change gets an error. Entries that had already failed keep theirs.
public final class DiskFullResponses {
    private static final short NONE = ErrorCode.NONE.code();
    private static final short ERROR = ErrorCode.KAFKA_STORAGE_ERROR.code();

    private DiskFullResponses() {}

    public static void createTopics(CreateTopicsResponse response, String why) {
        // The topic was not created, so its id and configs are omitted.
        response.topics(response.topics().stream()
                .map(topic -> topic.errorCode() == NONE
                        ? new CreatableTopicResult()
                                .name(topic.name())
                                .errorCode(ERROR)
                                .errorMessage(why)
                        : topic)
                .toList());
    }

    public static void deleteTopics(DeleteTopicsResponse response, String why) {
        response.responses().stream()
                .filter(topic -> topic.errorCode() == NONE)
                .forEach(topic -> topic.errorCode(ERROR).errorMessage(why));
    }

    public static void createPartitions(CreatePartitionsResponse response, String why) {
        response.results().stream()
                .filter(topic -> topic.errorCode() == NONE)
                .forEach(topic -> topic.errorCode(ERROR).errorMessage(why));
    }

    public static void alterConfigs(AlterConfigsResponse response, String why) {
        response.responses().stream()
                .filter(resource -> resource.errorCode() == NONE)
                .forEach(resource -> resource.errorCode(ERROR).errorMessage(why));
    }

    public static void incrementalAlterConfigs(IncrementalAlterConfigsResponse response, String why) {
        response.responses().stream()
                .filter(resource -> resource.errorCode() == NONE)
                .forEach(resource -> resource.errorCode(ERROR).errorMessage(why));
    }

    public static void alterClientQuotas(AlterClientQuotasResponse response, String why) {
        response.entries().stream()
                .filter(entry -> entry.errorCode() == NONE)
                .forEach(entry -> entry.errorCode(ERROR).errorMessage(why));
    }

    public static void electLeaders(ElectLeadersResponse response, String why) {
        response.replicaElectionResults().stream()
                .flatMap(topic -> topic.partitionResult().stream())
                .filter(partition -> partition.errorCode() == NONE)
                .forEach(partition -> partition.errorCode(ERROR).errorMessage(why));
    }

    public static void alterPartitionReassignments(AlterPartitionReassignmentsResponse response, String why) {
        response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == NONE)
                .forEach(partition -> partition.errorCode(ERROR).errorMessage(why));
    }

    public static void createAcls(CreateAclsResponse response, String why) {
        response.results().stream()
                .filter(result -> result.errorCode() == NONE)
                .forEach(result -> result.errorCode(ERROR).errorMessage(why));
    }

    public static void deleteAcls(DeleteAclsResponse response, String why) {
        response.filterResults().stream()
                .filter(result -> result.errorCode() == NONE)
                .forEach(result -> result.errorCode(ERROR).errorMessage(why).matchingAcls(List.of()));
    }

    public static void alterCredentials(AlterUserScramCredentialsResponse response, String why) {
        response.results().stream()
                .filter(result -> result.errorCode() == NONE)
                .forEach(result -> result.errorCode(ERROR).errorMessage(why));
    }

    public static void unregisterBroker(UnregisterBrokerResponse response, String why) {
        response.errorCode(ERROR).errorMessage(why);
    }

    public static void updateFeatures(UpdateFeaturesResponse response, String why) {
        response.errorCode(ERROR).errorMessage(why).results(List.of());
    }

    // --- inter-broker APIs

    public static void alterPartition(AlterPartitionResponse response, String why) {
        response.errorCode(ERROR).topics(List.of());
    }

    public static void assignReplicasToDirs(AssignReplicasToDirsResponse response, String why) {
        response.errorCode(ERROR);
    }

    public static void allocateProducerIds(AllocateProducerIdsResponse response, String why) {
        response.errorCode(ERROR).producerIdStart(-1).producerIdLen(0);
    }
}
