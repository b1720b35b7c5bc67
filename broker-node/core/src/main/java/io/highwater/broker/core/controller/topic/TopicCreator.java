package io.highwater.broker.core.controller.topic;

import io.highwater.broker.core.controller.config.ConfigSource;
import io.highwater.broker.core.controller.config.ConfigurationValidator;
import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.config.EffectiveConfig;
import io.highwater.broker.core.controller.config.TieringValidator;
import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.TopicNames;
import io.highwater.broker.core.controller.partition.ReplicaAssignments;
import io.highwater.broker.core.controller.placement.ReplicaPlacer;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.highwater.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.highwater.broker.protocol.metadata.TopicRecord;
import io.highwater.broker.settings.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Validates one topic of a CreateTopics request and builds its records.
final class TopicCreator {
    /// The first CreateTopics version whose response includes the topic's configs.
    private static final short RETURNS_CONFIGS = 5;

    private final ControllerSettings settings;
    private final MetadataImage image;
    private final TopicNameCollisions taken;
    private final CreatableTopic topic;

    TopicCreator(ControllerSettings settings, MetadataImage image, TopicNameCollisions taken, CreatableTopic topic) {
        this.settings = settings;
        this.image = image;
        this.taken = taken;
        this.topic = topic;
    }

    /// The response entry and the metadata records for one topic.
    record Outcome(CreatableTopicResult result, List<MetadataRecord> records) {
        static Outcome refused(CreatableTopic topic, ApiError refusal) {
            var result = new CreatableTopicResult()
                    .name(topic.name())
                    .errorCode(refusal.error().code())
                    .errorMessage(refusal.message());
            return new Outcome(result, List.of());
        }
    }

    Outcome decide(ReplicaPlacer placement, Uuid id, short version) {
        return refuse(placement).map(refusal -> Outcome.refused(topic, refusal)).orElseGet(() -> {
            var replicas = topic.assignments().isEmpty() ? place(placement) : manual();
            var configs = configs(replicas.getFirst().size());
            return new Outcome(result(id, replicas, configs, version), records(id, replicas, configs));
        });
    }

    // ---- validation

    private Optional<ApiError> refuse(ReplicaPlacer placement) {
        return refuseName()
                .or(this::refuseConfigs)
                .or(() -> topic.assignments().isEmpty() ? refuseCounts(placement) : refuseAssignments());
    }

    private Optional<ApiError> refuseName() {
        var name = topic.name();
        var problem = TopicNames.problem(name, image.tenants().namespaceOf(name));
        if (problem.isPresent()) {
            return refuse(ErrorCode.INVALID_TOPIC_EXCEPTION, problem.get());
        }
        if (name.equals(InternalTopics.CLUSTER_METADATA)) {
            return refuse(
                    ErrorCode.INVALID_REQUEST, "'%s' is the cluster's own log; choose another name.".formatted(name));
        }
        if (image.topic(name).isPresent()) {
            return refuse(ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '%s' already exists.".formatted(name));
        }
        return taken.like(name)
                .flatMap(existing -> refuse(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "Topic '%s' collides with existing topic: %s. Names must differ in more than '.' and '_'."
                                .formatted(name, existing)));
    }

    private Optional<ApiError> refuseConfigs() {
        var values = new HashMap<String, @Nullable String>();
        for (var config : topic.configs()) {
            if (config.value() == null) {
                return refuse(
                        ErrorCode.INVALID_CONFIG,
                        "Null value not supported for topic configs: %s. Leave the key out to use the default."
                                .formatted(config.name()));
            }
            if (values.put(config.name(), config.value()) != null) {
                return refuse(
                        ErrorCode.INVALID_REQUEST, "%s is set more than once for one topic.".formatted(config.name()));
            }
        }
        return ConfigurationValidator.checkValues(ConfigResource.Type.TOPIC, Map.of(), values, Map.of())
                .or(() -> TieringValidator.check(
                        image, ConfigResource.topic(topic.name()), values, settings.staticBrokerConfig()));
    }

    private Optional<ApiError> refuseCounts(ReplicaPlacer placement) {
        if (topic.replicationFactor() < -1 || topic.replicationFactor() == 0) {
            return refuse(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 to use the default value. It is %s."
                            .formatted(topic.replicationFactor()));
        }
        if (topic.numPartitions() < -1 || topic.numPartitions() == 0) {
            return refuse(
                    ErrorCode.INVALID_PARTITIONS,
                    "Number of partitions was set to an invalid non-positive value. It is %s; -1 means the default."
                            .formatted(topic.numPartitions()));
        }
        return checkReplicationFactor(placement, replicationFactor(placement));
    }

    /// Checks that there are enough brokers.
    static Optional<ApiError> checkReplicationFactor(ReplicaPlacer placement, int replicationFactor) {
        if (!placement.hasActiveBrokers()) {
            return refuse(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Unable to replicate the partition %s time(s): All brokers are currently fenced, or have all their log directories cordoned."
                            .formatted(replicationFactor));
        }
        return replicationFactor <= placement.brokerCount()
                ? Optional.empty()
                : refuse(
                        ErrorCode.INVALID_REPLICATION_FACTOR,
                        "Unable to replicate the partition %s time(s): The target replication factor of %1$s cannot be reached because only %s broker(s) are registered or some brokers have all their log directories cordoned. Ask for at most %s."
                                .formatted(replicationFactor, placement.brokerCount(), placement.brokerCount()));
    }

    private Optional<ApiError> refuseAssignments() {
        if (topic.replicationFactor() != -1) {
            return refuse(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but replication factor was not set to -1.");
        }
        if (topic.numPartitions() != -1) {
            return refuse(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but numPartitions was not set to -1.");
        }
        var replicationFactor = 0;
        var seen = new TreeMap<Integer, Integer>();
        for (var assignment : topic.assignments()) {
            var partition = assignment.partitionIndex();
            if (seen.put(partition, partition) != null) {
                return refuse(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "Found multiple manual partition assignments for partition %s".formatted(partition));
            }
            var refusal = ReplicaAssignments.check(image, partition, assignment.brokerIds(), replicationFactor);
            if (refusal.isPresent()) {
                return refusal;
            }
            replicationFactor = assignment.brokerIds().size();
        }
        return seen.firstKey() == 0 && seen.lastKey() == seen.size() - 1
                ? Optional.empty()
                : refuse(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "partitions should be a consecutive 0-based integer sequence, but are %s."
                                .formatted(seen.keySet()));
    }

    private static Optional<ApiError> refuse(ErrorCode error, String message) {
        return Optional.of(new ApiError(error, message));
    }

    // ---- the topic

    private int replicationFactor(ReplicaPlacer placement) {
        return topic.replicationFactor() == -1
                ? settings.replicationFactorAmong(placement.brokerCount())
                : topic.replicationFactor();
    }

    private List<List<Integer>> place(ReplicaPlacer placement) {
        var count = topic.numPartitions() == -1 ? settings.defaultPartitions() : topic.numPartitions();
        return placement.place(List.of(), count, replicationFactor(placement));
    }

    private List<List<Integer>> manual() {
        var byPartition = new TreeMap<Integer, List<Integer>>();
        topic.assignments().forEach(assignment -> byPartition.put(assignment.partitionIndex(), assignment.brokerIds()));
        return List.copyOf(byPartition.values());
    }

    private List<MetadataRecord> records(Uuid id, List<List<Integer>> replicas, Map<String, String> configs) {
        var records = new ArrayList<MetadataRecord>();
        records.add(new MetadataRecord(new TopicRecord().name(topic.name()).topicId(id), (short) 0));
        records.addAll(
                ConfigurationValidator.records(image, ConfigResource.topic(topic.name()), new HashMap<>(configs)));
        for (var partition = 0; partition < replicas.size(); partition++) {
            records.add(ReplicaAssignments.record(image, id, partition, replicas.get(partition)));
        }
        return records;
    }

    /// Returns the topic's own configs. The default `min.insync.replicas` is stored with the topic, because a default
    /// of the brokers would also change existing topics.
    private Map<String, String> configs(int replicas) {
        var own = new HashMap<String, String>();
        topic.configs().forEach(config -> own.put(config.name(), Objects.requireNonNull(config.value())));
        if (replicas >= ControllerSettings.USUAL_REPLICAS
                && effective(own).ofTopic(Settings.MIN_INSYNC_REPLICAS).source() == ConfigSource.DEFAULT_CONFIG) {
            own.put(Settings.MIN_INSYNC_REPLICAS.name(), "2");
        }
        return own;
    }

    private EffectiveConfig effective(Map<String, String> own) {
        return new EffectiveConfig(
                own, Map.of(), image.config(ConfigResource.allBrokers()), settings.staticBrokerConfig());
    }

    // ---- the response

    private CreatableTopicResult result(
            Uuid id, List<List<Integer>> replicas, Map<String, String> configs, short version) {
        var result = new CreatableTopicResult().name(topic.name()).topicId(id).errorMessage(null);
        if (version >= RETURNS_CONFIGS) {
            result.numPartitions(replicas.size())
                    .replicationFactor((short) replicas.getFirst().size())
                    .configs(describe(configs));
        }
        return result;
    }

    private List<CreatableTopicConfigs> describe(Map<String, String> own) {
        var effective = effective(own);
        var described = new ArrayList<CreatableTopicConfigs>();
        for (var setting : Settings.ofTopics().all()) {
            if (setting.isInternal() && !own.containsKey(setting.name())) {
                continue;
            }
            var value = effective.ofTopic(setting);
            described.add(new CreatableTopicConfigs()
                    .name(setting.name())
                    .value(value.value())
                    .readOnly(setting.isReadOnly())
                    .isSensitive(setting.isSensitive())
                    .configSource(value.source().id()));
        }
        return described;
    }
}
