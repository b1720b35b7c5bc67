package io.highwater.broker.server.api.security;

import io.highwater.broker.protocol.message.AlterClientQuotasRequest;
import io.highwater.broker.protocol.message.AlterClientQuotasResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsRequest;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsResponse;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsResponse;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.highwater.broker.protocol.message.CreateAclsRequest;
import io.highwater.broker.protocol.message.CreateAclsResponse;
import io.highwater.broker.protocol.message.CreateAclsResponse.AclCreationResult;
import io.highwater.broker.protocol.message.DeleteAclsRequest;
import io.highwater.broker.protocol.message.DeleteAclsResponse;
import io.highwater.broker.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsResponse;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import io.highwater.broker.protocol.message.ElectLeadersRequest;
import io.highwater.broker.protocol.message.ElectLeadersResponse;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import io.highwater.broker.protocol.message.WriteTxnMarkersRequest;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds authorization failures for requests whose responses need an error in each entry.
record AuthorizationErrors(short code, String message) {
    CreateAclsResponse of(CreateAclsRequest request) {
        return new CreateAclsResponse()
                .results(each(
                        request.creations(),
                        _ -> new AclCreationResult().errorCode(code).errorMessage(message)));
    }

    DeleteAclsResponse of(DeleteAclsRequest request) {
        return new DeleteAclsResponse()
                .filterResults(each(
                        request.filters(),
                        _ -> new DeleteAclsFilterResult().errorCode(code).errorMessage(message)));
    }

    DescribeUserScramCredentialsResponse of(DescribeUserScramCredentialsRequest request) {
        return new DescribeUserScramCredentialsResponse()
                .errorCode(code)
                .errorMessage(null)
                .results(each(
                        request.users(),
                        _ -> new DescribeUserScramCredentialsResult()
                                .errorCode(code)
                                .errorMessage(null)));
    }

    AlterUserScramCredentialsResponse of(AlterUserScramCredentialsRequest request) {
        var users = new TreeSet<String>();
        request.deletions().forEach(deletion -> users.add(deletion.name()));
        request.upsertions().forEach(upsertion -> users.add(upsertion.name()));
        return new AlterUserScramCredentialsResponse()
                .results(each(
                        users,
                        user -> new AlterUserScramCredentialsResult()
                                .user(user)
                                .errorCode(code)
                                .errorMessage(message)));
    }

    AlterClientQuotasResponse of(AlterClientQuotasRequest request) {
        var response = new AlterClientQuotasResponse();
        for (var entry : request.entries()) {
            var entity = each(
                    entry.entity(),
                    part -> new AlterClientQuotasResponse.EntityData()
                            .entityType(part.entityType())
                            .entityName(part.entityName()));
            response.entries()
                    .add(new AlterClientQuotasResponse.EntryData()
                            .entity(entity)
                            .errorCode(code)
                            .errorMessage(message));
        }
        return response;
    }

    AlterReplicaLogDirsResponse of(AlterReplicaLogDirsRequest request) {
        var response = new AlterReplicaLogDirsResponse();
        for (var directory : request.dirs()) {
            for (var topic : directory.topics()) {
                var partitions = each(
                        topic.partitions(),
                        index -> new AlterReplicaLogDirPartitionResult()
                                .partitionIndex(index)
                                .errorCode(code));
                response.results()
                        .add(new AlterReplicaLogDirTopicResult()
                                .topicName(topic.name())
                                .partitions(partitions));
            }
        }
        return response;
    }

    ElectLeadersResponse of(ElectLeadersRequest request, short version) {
        var topics = each(request.topicPartitions(), topic -> {
            var partitions = each(
                    topic.partitions(),
                    index -> new ElectLeadersResponse.PartitionResult()
                            .partitionId(index)
                            .errorCode(code)
                            .errorMessage(message));
            return new ElectLeadersResponse.ReplicaElectionResult()
                    .topic(topic.topic())
                    .partitionResult(partitions);
        });
        return new ElectLeadersResponse().errorCode(version == 0 ? 0 : code).replicaElectionResults(topics);
    }

    AlterPartitionReassignmentsResponse of(AlterPartitionReassignmentsRequest request) {
        var response = new AlterPartitionReassignmentsResponse().errorCode(code).errorMessage(message);
        for (var topic : request.topics()) {
            var partitions = each(
                    topic.partitions(),
                    partition -> new ReassignablePartitionResponse()
                            .partitionIndex(partition.partitionIndex())
                            .errorCode(code)
                            .errorMessage(message));
            response.responses()
                    .add(new ReassignableTopicResponse().name(topic.name()).partitions(partitions));
        }
        return response;
    }

    ListPartitionReassignmentsResponse of(ListPartitionReassignmentsRequest request) {
        var topics = each(
                request.topics(),
                topic -> new OngoingTopicReassignment()
                        .name(topic.name())
                        .partitions(each(
                                topic.partitionIndexes(),
                                index -> new OngoingPartitionReassignment().partitionIndex(index))));
        return new ListPartitionReassignmentsResponse()
                .errorCode(code)
                .errorMessage(message)
                .topics(topics);
    }

    WriteTxnMarkersResponse of(WriteTxnMarkersRequest request) {
        var response = new WriteTxnMarkersResponse();
        for (var marker : request.markers()) {
            var result = new WritableTxnMarkerResult().producerId(marker.producerId());
            for (var topic : marker.topics()) {
                var partitions = each(
                        topic.partitionIndexes(),
                        index -> new WritableTxnMarkerPartitionResult()
                                .partitionIndex(index)
                                .errorCode(code));
                result.topics()
                        .add(new WritableTxnMarkerTopicResult()
                                .name(topic.name())
                                .partitions(partitions));
            }
            response.markers().add(result);
        }
        return response;
    }

    private static <T, R> List<R> each(@Nullable Collection<T> entries, Function<T, R> answer) {
        return entries == null ? List.of() : entries.stream().map(answer).toList();
    }
}
