package io.highwater.broker.core.controller.topic;

import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.partition.ReplicaAssignments;
import io.highwater.broker.core.controller.placement.ReplicaPlacer;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreatePartitionsRequest;
import io.highwater.broker.protocol.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.highwater.broker.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.highwater.broker.protocol.message.CreatePartitionsResponse;
import io.highwater.broker.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.DeleteTopicsRequest;
import io.highwater.broker.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.highwater.broker.protocol.message.DeleteTopicsResponse;
import io.highwater.broker.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.highwater.broker.protocol.metadata.PartitionRecord;
import io.highwater.broker.protocol.metadata.RemoveTopicRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Creates and deletes topics, and adds partitions. [TopicCreator] validates and builds each new topic.
public final class TopicControlManager {
    /// The first DeleteTopics version that can identify a topic by id.
    private static final short DELETE_BY_ID = 6;

    private static final short DELETION_DISABLED = 3;

    private final ControllerSettings settings;
    private final RandomGenerator random;

    public TopicControlManager(ControllerSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    // ---- creating

    public ControllerResult<CreateTopicsResponse> create(
            MetadataImage image, CreateTopicsRequest request, short version, ControllerMutationQuota quota) {
        var mentions = mentions(request.topics(), CreatableTopic::name);
        var placement = new ReplicaPlacer(image, random);
        var records = new ArrayList<MetadataRecord>();
        var response = new CreateTopicsResponse();
        var taken = new TopicNameCollisions(image);
        var answered = new HashSet<String>();
        var room = new ReplicaCapacity(image, settings.maxReplicasPerBroker());
        var excess = excess(partitions(request));
        for (var topic : request.topics()) {
            if (!answered.add(topic.name())) {
                continue;
            }
            var refusal = excess.or(() -> repetition(mentions, topic.name()));
            var outcome = refusal.isPresent()
                    ? TopicCreator.Outcome.refused(topic, refusal.get())
                    : within(
                            room,
                            topic,
                            new TopicCreator(settings, image, taken, topic)
                                    .decide(placement, Uuid.random(random), version));
            if (!request.validateOnly()) {
                outcome = within(quota, topic, outcome);
            }
            response.topics().add(outcome.result());
            records.addAll(outcome.records());
            if (!outcome.records().isEmpty()) {
                taken.add(topic.name());
            }
        }
        return new ControllerResult<>(request.validateOnly() ? List.of() : records, response);
    }

    private static TopicCreator.Outcome within(
            ReplicaCapacity room, CreatableTopic topic, TopicCreator.Outcome outcome) {
        return room.take(topic.name(), partitions(outcome.records()), replicas(outcome.records()))
                .map(refusal -> TopicCreator.Outcome.refused(topic, refusal))
                .orElse(outcome);
    }

    private static int replicas(List<MetadataRecord> records) {
        return records.stream()
                .mapToInt(record -> record.message() instanceof PartitionRecord partition
                        ? partition.replicas().size()
                        : 0)
                .sum();
    }

    private static TopicCreator.Outcome within(
            ControllerMutationQuota quota, CreatableTopic topic, TopicCreator.Outcome outcome) {
        return within(quota, partitions(outcome.records()))
                .map(refusal -> TopicCreator.Outcome.refused(topic, refusal))
                .orElse(outcome);
    }

    /// Charges the partitions to the quota, or returns an error. Zero partitions are always admitted.
    private static Optional<ApiError> within(ControllerMutationQuota quota, int partitions) {
        return partitions == 0 || quota.admits(partitions)
                ? Optional.empty()
                : refuse(
                        ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                        "The throttling quota has been exceeded: controller_mutation_rate allows no more partitions"
                                + " now; try again after the throttle time.");
    }

    /// Counts how often each name occurs in a request.
    private static <T, K> Map<K, Long> mentions(List<T> items, Function<T, K> name) {
        return items.stream().collect(Collectors.groupingBy(name, Collectors.counting()));
    }

    private static Optional<ApiError> repetition(Map<?, Long> mentions, Object name) {
        return mentions.getOrDefault(name, 0L) > 1
                ? refuse(
                        ErrorCode.INVALID_REQUEST,
                        "The request names '%s' more than once. Name it once.".formatted(name))
                : Optional.empty();
    }

    private static int partitions(List<MetadataRecord> records) {
        return (int) records.stream()
                .filter(record -> record.message() instanceof PartitionRecord)
                .count();
    }

    /// Returns an upper bound for the number of partitions that a request creates.
    private long partitions(CreateTopicsRequest request) {
        return request.topics().stream()
                .mapToLong(topic -> topic.assignments().isEmpty()
                        ? Math.max(
                                topic.numPartitions() == -1 ? settings.defaultPartitions() : topic.numPartitions(), 0)
                        : topic.assignments().size())
                .sum();
    }

    /// Rejects a whole request with too many partitions, because its records must fit into one metadata batch.
    private static Optional<ApiError> excess(long partitions) {
        return partitions > MetadataRecord.MAX_PER_BATCH
                ? refuse(
                        ErrorCode.POLICY_VIOLATION,
                        "Excessively large number of partitions per request. It asks for %s; at most %s are allowed at a time. Nothing was created."
                                .formatted(partitions, MetadataRecord.MAX_PER_BATCH))
                : Optional.empty();
    }

    // ---- deleting

    public ControllerResult<DeleteTopicsResponse> delete(
            MetadataImage image, DeleteTopicsRequest request, short version, ControllerMutationQuota quota) {
        var wanted = version >= DELETE_BY_ID
                ? request.topics()
                : request.topicNames().stream()
                        .map(name -> new DeleteTopicState().name(name))
                        .toList();
        var records = new ArrayList<MetadataRecord>();
        var response = new DeleteTopicsResponse();
        var mentions = mentions(wanted, TopicControlManager::given);
        var answered = new HashSet<Object>();
        for (var topic : wanted) {
            if (!answered.add(given(topic))) {
                continue;
            }
            var found = find(image, topic);
            var result = new DeletableTopicResult()
                    .name(found.map(TopicImage::name).orElse(topic.name()))
                    .topicId(found.map(TopicImage::id).orElse(topic.topicId()));
            repetition(mentions, given(topic))
                    .or(() -> refuseDelete(topic, found, version))
                    .or(() -> found.flatMap(there -> byNameAndId(mentions, there)))
                    .or(() -> found.flatMap(
                            there -> within(quota, there.partitions().size())))
                    .ifPresentOrElse(
                            refusal -> result.errorCode(refusal.error().code()).errorMessage(refusal.message()),
                            () -> records.add(
                                    new MetadataRecord(new RemoveTopicRecord().topicId(result.topicId()), (short) 0)));
            response.responses().add(result);
        }
        return new ControllerResult<>(records, response);
    }

    private static Optional<TopicImage> find(MetadataImage image, DeleteTopicState topic) {
        var name = topic.name();
        return name == null ? image.topic(topic.topicId()) : image.topic(name);
    }

    private Optional<ApiError> refuseDelete(DeleteTopicState topic, Optional<TopicImage> found, short version) {
        var hasId = !topic.topicId().equals(Uuid.ZERO);
        if (!settings.deleteTopicsEnabled()) {
            var error = version < DELETION_DISABLED ? ErrorCode.INVALID_REQUEST : ErrorCode.TOPIC_DELETION_DISABLED;
            return refuse(error, "Topic deletion is disabled. Set delete.topic.enable=true to allow it.");
        }
        if ((topic.name() != null) == hasId) {
            return refuse(ErrorCode.INVALID_REQUEST, "Name the topic either by its name or by its id.");
        }
        if (found.isPresent()) {
            return Optional.empty();
        }
        return hasId
                ? refuse(ErrorCode.UNKNOWN_TOPIC_ID, "There is no topic with the id %s.".formatted(topic.topicId()))
                : refuse(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "There is no topic '%s'. It may have been deleted already.".formatted(topic.name()));
    }

    private static Object given(DeleteTopicState topic) {
        var name = topic.name();
        return name == null ? topic.topicId() : name;
    }

    /// Rejects a topic that the request lists both by name and by id.
    private static Optional<ApiError> byNameAndId(Map<Object, Long> mentions, TopicImage topic) {
        return mentions.containsKey(topic.name()) && mentions.containsKey(topic.id())
                ? refuse(
                        ErrorCode.INVALID_REQUEST,
                        "The request names '%s' more than once. Name it once.".formatted(topic.name()))
                : Optional.empty();
    }

    // ---- adding partitions

    public ControllerResult<CreatePartitionsResponse> grow(
            MetadataImage image, CreatePartitionsRequest request, ControllerMutationQuota quota) {
        var mentions = mentions(request.topics(), CreatePartitionsTopic::name);
        var placement = new ReplicaPlacer(image, random);
        var room = new ReplicaCapacity(image, settings.maxReplicasPerBroker());
        var admission = request.validateOnly() ? ControllerMutationQuota.UNLIMITED : quota;
        var records = new ArrayList<MetadataRecord>();
        var response = new CreatePartitionsResponse();
        var excess = excess(request.topics().stream()
                .mapToLong(wanted -> added(image, wanted))
                .sum());
        var answered = new HashSet<String>();
        for (var wanted : request.topics()) {
            if (answered.add(wanted.name())) {
                var refusal = excess.or(() -> repetition(mentions, wanted.name()))
                        .or(() -> grow(image, wanted, placement, records, room, admission));
                response.results().add(result(wanted, refusal));
            }
        }
        return new ControllerResult<>(request.validateOnly() ? List.of() : records, response);
    }

    private static long added(MetadataImage image, CreatePartitionsTopic wanted) {
        var present = image.topic(wanted.name())
                .map(topic -> topic.partitions().size())
                .orElse(0);
        return Math.max((long) wanted.count() - present, 0);
    }

    private static CreatePartitionsTopicResult result(CreatePartitionsTopic wanted, Optional<ApiError> refusal) {
        return new CreatePartitionsTopicResult()
                .name(wanted.name())
                .errorCode(refusal.map(ApiError::error).orElse(ErrorCode.NONE).code())
                .errorMessage(refusal.map(ApiError::message).orElse(null));
    }

    private static Optional<ApiError> grow(
            MetadataImage image,
            CreatePartitionsTopic wanted,
            ReplicaPlacer placement,
            List<MetadataRecord> records,
            ReplicaCapacity room,
            ControllerMutationQuota quota) {
        var found = image.topic(wanted.name());
        if (found.isEmpty()) {
            return refuse(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "There is no topic '%s'. Check its name, or create it first.".formatted(wanted.name()));
        }
        var topic = found.get();
        var added = wanted.count() - topic.partitions().size();
        return refuseCount(topic, wanted)
                .or(() -> room.take(
                        topic.name(),
                        added,
                        added * topic.partitions().getFirst().replicas().size()))
                .or(() -> within(quota, added))
                .or(() -> place(image, topic, wanted, placement, records));
    }

    private static Optional<ApiError> refuseCount(TopicImage topic, CreatePartitionsTopic wanted) {
        var count = topic.partitions().size();
        if (wanted.count() == count) {
            return refuse(ErrorCode.INVALID_PARTITIONS, "Topic already has %s partition(s).".formatted(count));
        }
        if (wanted.count() < count) {
            return refuse(
                    ErrorCode.INVALID_PARTITIONS,
                    "The topic %s currently has %s partition(s); %s would not be an increase. Partitions can only be added."
                            .formatted(topic.name(), count, wanted.count()));
        }
        var assignments = wanted.assignments();
        return assignments != null && assignments.size() != wanted.count() - count
                ? refuse(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "Attempted to add %s additional partition(s), but only %s assignment(s) were specified."
                                .formatted(wanted.count() - count, assignments.size()))
                : Optional.empty();
    }

    private static Optional<ApiError> place(
            MetadataImage image,
            TopicImage topic,
            CreatePartitionsTopic wanted,
            ReplicaPlacer placement,
            List<MetadataRecord> records) {
        var replicationFactor = topic.partitions().getFirst().replicas().size();
        var present = topic.partitions().size();
        var assignments = wanted.assignments();
        List<List<Integer>> replicas;
        if (assignments == null) {
            var refusal = TopicCreator.checkReplicationFactor(placement, replicationFactor);
            if (refusal.isPresent()) {
                return refusal;
            }
            replicas = placement.place(topic.partitions(), wanted.count() - present, replicationFactor);
        } else {
            replicas = assignments.stream()
                    .map(CreatePartitionsAssignment::brokerIds)
                    .toList();
        }
        var added = new ArrayList<MetadataRecord>();
        for (var i = 0; i < replicas.size(); i++) {
            var refusal = ReplicaAssignments.check(image, present + i, replicas.get(i), replicationFactor);
            if (refusal.isPresent()) {
                return refusal;
            }
            added.add(ReplicaAssignments.record(image, topic.id(), present + i, replicas.get(i)));
        }
        records.addAll(added);
        return Optional.empty();
    }

    private static Optional<ApiError> refuse(ErrorCode error, String message) {
        return Optional.of(new ApiError(error, message));
    }
}
