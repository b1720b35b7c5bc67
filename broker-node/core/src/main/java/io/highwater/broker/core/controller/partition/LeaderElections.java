package io.highwater.broker.core.controller.partition;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.partition.PartitionChange.Election;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ElectLeadersRequest;
import io.highwater.broker.protocol.message.ElectLeadersResponse;
import io.highwater.broker.protocol.message.ElectLeadersResponse.PartitionResult;
import io.highwater.broker.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.highwater.broker.protocol.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Handles ElectLeaders: a preferred election, or an unclean election for a leaderless partition, whose new leader may
/// lack records.
///
/// Source: KIP-183 (preferred), KIP-460 (unclean).
public final class LeaderElections {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final ReplicationControlManager replicationControl;

    public LeaderElections(ReplicationControlManager replicationControl) {
        this.replicationControl = replicationControl;
    }

    /// The election result for one partition.
    private record Outcome(ErrorCode error, String message, Optional<MetadataRecord> record) {
        static Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message, Optional.empty());
        }
    }

    public ControllerResult<ElectLeadersResponse> elect(MetadataImage image, ElectLeadersRequest request) {
        var response = new ElectLeadersResponse();
        if (request.electionType() != PREFERRED && request.electionType() != UNCLEAN) {
            return new ControllerResult<>(List.of(), refuseKind(request, response));
        }
        var records = new ArrayList<MetadataRecord>();
        var wanted = request.topicPartitions();
        if (wanted == null) {
            image.topics()
                    .forEach(topic -> response.replicaElectionResults()
                            .add(electAll(image, topic, request.electionType(), records)));
        } else {
            wanted.forEach(topic -> response.replicaElectionResults()
                    .add(elect(image, topic.topic(), topic.partitions(), request.electionType(), records)));
        }
        return new ControllerResult<>(records, response);
    }

    private static ElectLeadersResponse refuseKind(ElectLeadersRequest request, ElectLeadersResponse response) {
        var why = "Unknown election type %s; 0 is preferred and 1 is unclean.".formatted(request.electionType());
        var wanted = request.topicPartitions();
        if (wanted != null) {
            wanted.forEach(topic -> response.replicaElectionResults()
                    .add(new ReplicaElectionResult()
                            .topic(topic.topic())
                            .partitionResult(topic.partitions().stream()
                                    .map(partition -> new PartitionResult()
                                            .partitionId(partition)
                                            .errorCode(ErrorCode.INVALID_REQUEST.code())
                                            .errorMessage(why))
                                    .collect(Collectors.toCollection(ArrayList::new)))));
        }
        return response.errorCode(ErrorCode.INVALID_REQUEST.code());
    }

    /// Runs the election for all partitions of a topic. The result omits those that needed none.
    private ReplicaElectionResult electAll(
            MetadataImage image, TopicImage topic, byte type, List<MetadataRecord> records) {
        var all = IntStream.range(0, topic.partitions().size()).boxed().toList();
        var result = elect(image, topic.name(), all, type, records);
        result.partitionResult().removeIf(one -> one.errorCode() == ErrorCode.ELECTION_NOT_NEEDED.code());
        return result;
    }

    private ReplicaElectionResult elect(
            MetadataImage image, String topic, List<Integer> partitions, byte type, List<MetadataRecord> records) {
        var result = new ReplicaElectionResult().topic(topic);
        for (int partition : partitions) {
            var outcome = elect(image, topic, partition, type);
            outcome.record().ifPresent(records::add);
            result.partitionResult()
                    .add(new PartitionResult()
                            .partitionId(partition)
                            .errorCode(outcome.error().code())
                            .errorMessage(outcome.error() == ErrorCode.NONE ? null : outcome.message()));
        }
        return result;
    }

    private Outcome elect(MetadataImage image, String name, int index, byte type) {
        var topic = image.topic(name);
        if (topic.isEmpty()) {
            return Outcome.refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "No such topic as %s".formatted(name));
        }
        var partitions = topic.get().partitions();
        if (index < 0 || index >= partitions.size()) {
            return Outcome.refused(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "No such partition as %s-%s; the topic has %s.".formatted(name, index, partitions.size()));
        }
        var partition = partitions.get(index);
        return type == PREFERRED
                ? electPreferred(image, topic.get(), partition)
                : electUnclean(image, topic.get(), partition);
    }

    private Outcome electPreferred(MetadataImage image, TopicImage topic, PartitionImage partition) {
        int preferred = partition.replicas().getFirst();
        if (partition.leader() == preferred) {
            return Outcome.refused(
                    ErrorCode.ELECTION_NOT_NEEDED,
                    "The preferred replica %s leads %s-%s already."
                            .formatted(preferred, topic.name(), partition.partition()));
        }
        return elected(image, topic, partition, Election.PREFERRED)
                .orElseGet(() -> Outcome.refused(
                        ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
                        "The preferred replica %s of %s-%s is not running and in sync."
                                .formatted(preferred, topic.name(), partition.partition())));
    }

    private Outcome electUnclean(MetadataImage image, TopicImage topic, PartitionImage partition) {
        if (partition.hasLeader()) {
            return Outcome.refused(
                    ErrorCode.ELECTION_NOT_NEEDED,
                    "%s-%s has a leader: %s.".formatted(topic.name(), partition.partition(), partition.leader()));
        }
        return elected(image, topic, partition, Election.UNCLEAN)
                .orElseGet(() -> Outcome.refused(
                        ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                        "No replica of %s-%s is running: %s."
                                .formatted(topic.name(), partition.partition(), partition.replicas())));
    }

    private Optional<Outcome> elected(
            MetadataImage image, TopicImage topic, PartitionImage partition, Election election) {
        return replicationControl
                .change(image, topic, partition)
                .election(election)
                .decide()
                .filter(change ->
                        partition.with((PartitionChangeRecord) change.message()).hasLeader())
                .map(change -> new Outcome(ErrorCode.NONE, "", Optional.of(change)));
    }
}
