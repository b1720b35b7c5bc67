package io.highwater.broker.core.controller.partition;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Reassigns partitions between brokers. The new replicas are added to the old ones and replicate the log. The ISR
/// change that brings the last of them in sync also removes the old ones ([PartitionChange]).
///
/// Source: KIP-455, KIP-860.
public final class PartitionReassignments {
    private final ReplicationControlManager replicationControl;

    public PartitionReassignments(ReplicationControlManager replicationControl) {
        this.replicationControl = replicationControl;
    }

    public ControllerResult<AlterPartitionReassignmentsResponse> alter(
            MetadataImage image, AlterPartitionReassignmentsRequest request) {
        var records = new ArrayList<MetadataRecord>();
        var response = new AlterPartitionReassignmentsResponse()
                .errorMessage(null)
                .allowReplicationFactorChange(request.allowReplicationFactorChange());
        for (var topic : request.topics()) {
            var result = new ReassignableTopicResponse().name(topic.name());
            for (var partition : topic.partitions()) {
                var refusal = reassign(image, topic.name(), partition, request, records);
                result.partitions()
                        .add(new ReassignablePartitionResponse()
                                .partitionIndex(partition.partitionIndex())
                                .errorCode(refusal.map(ApiError::error)
                                        .orElse(ErrorCode.NONE)
                                        .code())
                                .errorMessage(refusal.map(ApiError::message).orElse(null)));
            }
            response.responses().add(result);
        }
        return new ControllerResult<>(records, response);
    }

    private Optional<ApiError> reassign(
            MetadataImage image,
            String name,
            ReassignablePartition wanted,
            AlterPartitionReassignmentsRequest request,
            List<MetadataRecord> records) {
        var topic = image.topic(name);
        if (topic.isEmpty()) {
            return refuse(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Unable to find a topic named %s.".formatted(name));
        }
        var index = wanted.partitionIndex();
        var partition = topic.get().partition(index);
        if (partition.isEmpty()) {
            return refuse(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "Unable to find partition %s:%s. The topic has %s."
                            .formatted(name, index, topic.get().partitions().size()));
        }
        var replicas = wanted.replicas();
        if (replicas == null) {
            return cancel(image, topic.get(), partition.get(), records);
        }
        var refusal = ReplicaAssignments.checkBrokers(image, index, replicas)
                .or(() -> refuseFactor(partition.get(), replicas, request.allowReplicationFactorChange()));
        if (refusal.isEmpty()) {
            move(image, topic.get(), partition.get(), replicas).ifPresent(records::add);
        }
        return refusal;
    }

    private static Optional<ApiError> refuseFactor(
            PartitionImage partition, List<Integer> replicas, boolean allowFactorChange) {
        var count = partition.settledReplicas().size();
        return allowFactorChange || replicas.size() == count
                ? Optional.empty()
                : refuse(
                        ErrorCode.INVALID_REPLICATION_FACTOR,
                        "The replication factor is changed from %s to %s, which the request does not allow."
                                .formatted(count, replicas.size()));
    }

    /// Starts a reassignment. Replicas that an earlier one was still adding are removed at once, unless only they
    /// may lead.
    private Optional<MetadataRecord> move(
            MetadataImage image, TopicImage topic, PartitionImage partition, List<Integer> target) {
        var settled = partition.settledReplicas();
        var adding = without(target, settled);
        var removing = new ArrayList<>(without(settled, target));
        var dropped = without(partition.adding(), target);
        if (without(partition.candidates(), dropped).isEmpty()) {
            removing.addAll(dropped);
            dropped = List.of();
        }
        var replicas = new ArrayList<>(target);
        replicas.addAll(removing);
        return replicationControl
                .change(image, topic, partition)
                .replicas(replicas, adding, removing, directories(image, adding))
                .leave(dropped)
                .decide();
    }

    private Optional<ApiError> cancel(
            MetadataImage image, TopicImage topic, PartitionImage partition, List<MetadataRecord> records) {
        var name = topic.name();
        if (!partition.isMoving()) {
            return refuse(
                    ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
                    "No reassignment of %s-%s is under way, so there is none to cancel."
                            .formatted(name, partition.partition()));
        }
        if (without(partition.candidates(), partition.adding()).isEmpty()) {
            return refuse(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "Unable to revert partition assignment for %s:%s because it would require an unclean leader election. Only new replicas have all records: %s."
                            .formatted(name, partition.partition(), partition.candidates()));
        }
        replicationControl
                .change(image, topic, partition)
                .replicas(partition.settledReplicas(), List.of(), List.of(), Map.of())
                .leave(partition.adding())
                .decide()
                .ifPresent(records::add);
        return Optional.empty();
    }

    private static Map<Integer, Uuid> directories(MetadataImage image, List<Integer> brokers) {
        var directories = new HashMap<Integer, Uuid>();
        brokers.forEach(broker -> directories.put(broker, ReplicaAssignments.directory(image, broker)));
        return directories;
    }

    private static List<Integer> without(List<Integer> brokers, Collection<Integer> gone) {
        return brokers.stream().filter(broker -> !gone.contains(broker)).toList();
    }

    private static Optional<ApiError> refuse(ErrorCode error, String message) {
        return Optional.of(new ApiError(error, message));
    }

    // ---- listing

    public static ListPartitionReassignmentsResponse list(
            MetadataImage image, ListPartitionReassignmentsRequest request) {
        var response = new ListPartitionReassignmentsResponse().errorMessage(null);
        var wanted = request.topics();
        if (wanted == null) {
            image.topics()
                    .forEach(topic -> add(
                            response,
                            topic,
                            IntStream.range(0, topic.partitions().size())
                                    .boxed()
                                    .toList()));
        } else {
            wanted.forEach(named ->
                    image.topic(named.name()).ifPresent(topic -> add(response, topic, named.partitionIndexes())));
        }
        return response;
    }

    private static void add(ListPartitionReassignmentsResponse response, TopicImage topic, List<Integer> partitions) {
        var moving = partitions.stream()
                .flatMap(index -> topic.partition(index).stream())
                .filter(PartitionImage::isMoving)
                .map(partition -> new OngoingPartitionReassignment()
                        .partitionIndex(partition.partition())
                        .replicas(partition.replicas())
                        .addingReplicas(partition.adding())
                        .removingReplicas(partition.removing()))
                .toList();
        if (!moving.isEmpty()) {
            response.topics()
                    .add(new OngoingTopicReassignment().name(topic.name()).partitions(moving));
        }
    }
}
