package io.highwater.broker.core.controller;

import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterPartitionRequest;
import io.highwater.broker.protocol.message.AlterPartitionRequest.BrokerState;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.highwater.broker.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/// Test fixture with a controller, its metadata image and its log. Commits every result immediately.
final class Cluster {
    final List<MetadataRecord> log = new ArrayList<>();
    final Controller controller;
    MetadataImage image = MetadataImage.EMPTY;

    Cluster(int brokers) {
        this(brokers, ControllerSettings.DEFAULTS);
    }

    Cluster(int brokers, ControllerSettings settings) {
        controller = new Controller(settings, new Random(7));
        commit(controller.bootstrap());
        for (var id = 1; id <= brokers; id++) {
            register(id);
            commit(controller.unfence(image, id));
        }
    }

    void register(int id) {
        commit(controller.registerBroker(image, registration(id), log.size()));
    }

    /// Returns the registration request of a new broker process.
    BrokerRegistrationRequest registration(int id) {
        var request = new BrokerRegistrationRequest()
                .brokerId(id)
                .incarnationId(new Uuid(id, log.size()))
                .logDirs(new ArrayList<>(List.of(new Uuid(9, id))));
        request.listeners()
                .add(new BrokerRegistrationRequest.Listener()
                        .name("PLAINTEXT")
                        .host("host-" + id)
                        .port(9092));
        request.features(Features.ofRegistration());
        return request;
    }

    /// Returns a heartbeat of the registered broker, which has caught up and requests to be unfenced.
    BrokerHeartbeatRequest heartbeat(int id) {
        var broker = image.brokers().get(id);
        var epoch = broker == null ? -1 : broker.epoch();
        return new BrokerHeartbeatRequest().brokerId(id).brokerEpoch(epoch).currentMetadataOffset(log.size());
    }

    /// Proposes the given ISR on behalf of the leader.
    ErrorCode alterIsr(String topic, int partition, Integer... isr) {
        var response = commit(controller.alterPartition(image, alterPartition(topic, partition, isr), (short) 3));
        return ErrorCode.of(response.topics().getFirst().partitions().getFirst().errorCode());
    }

    /// Returns an AlterPartition request with the current leader and partition epochs.
    AlterPartitionRequest alterPartition(String topic, int partition, Integer... isr) {
        var now = topic(topic).partitions().get(partition);
        var wanted = new AlterPartitionRequest.PartitionData()
                .partitionIndex(partition)
                .leaderEpoch(now.leaderEpoch())
                .partitionEpoch(now.partitionEpoch())
                .newIsrWithEpochs(Stream.of(isr)
                        .map(id -> new BrokerState().brokerId(id).brokerEpoch(epoch(id)))
                        .toList());
        var request = new AlterPartitionRequest().brokerId(now.leader()).brokerEpoch(epoch(now.leader()));
        request.topics()
                .add(new AlterPartitionRequest.TopicData()
                        .topicId(topic(topic).id())
                        .partitions(new ArrayList<>(List.of(wanted))));
        return request;
    }

    private long epoch(int id) {
        var broker = image.brokers().get(id);
        return broker == null ? 0 : broker.epoch();
    }

    <R> R commit(ControllerResult<R> result) {
        commit(result.records());
        return result.response();
    }

    void commit(List<MetadataRecord> records) {
        log.addAll(records);
        image = image.apply(records);
    }

    static CreatableTopic topic(String name, int partitions, int replicationFactor) {
        return new CreatableTopic().name(name).numPartitions(partitions).replicationFactor((short) replicationFactor);
    }

    static CreatableTopic topic(String name, Map<String, String> configs) {
        var topic = topic(name, -1, -1);
        configs.forEach((key, value) ->
                topic.configs().add(new CreatableTopicConfig().name(key).value(value)));
        return topic;
    }

    static CreateTopicsRequest request(CreatableTopic... topics) {
        return new CreateTopicsRequest().topics(new ArrayList<>(List.of(topics)));
    }

    CreatableTopicResult create(CreatableTopic topic) {
        return commit(controller.createTopics(image, request(topic), (short) 7))
                .topics()
                .getFirst();
    }

    ErrorCode error(CreatableTopicResult result) {
        return ErrorCode.of(result.errorCode());
    }

    TopicImage topic(String name) {
        return image.topic(name).orElseThrow();
    }
}
