package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest.DirectoryData;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest.PartitionData;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest.TopicData;
import io.highwater.broker.protocol.message.AssignReplicasToDirsResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports replicas on a failed disk to the active controller until the metadata reflects it, so that other replicas
/// take over. It uses AssignReplicasToDirs with the special directory id for lost replicas (KIP-858).
///
/// Thread-safety: [#tell] from any thread; the rest is owned by the controller's shard.
public final class LostReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(LostReplicas.class);
    /// The interval between metadata checks. A new registration clears the reported losses, and responses may be
    /// lost.
    private static final long PAUSE_MS = 200;

    private final Shard shard;
    private final MetadataCache metadata;
    private final int nodeId;
    private final LongSupplier brokerEpoch;
    private final Function<AssignReplicasToDirsRequest, CompletionStage<AssignReplicasToDirsResponse>> controller;
    private boolean busy;

    /// @param controller sends a request to the active controller, whether local or remote
    public LostReplicas(
            Shard shard,
            MetadataCache metadata,
            int nodeId,
            LongSupplier brokerEpoch,
            Function<AssignReplicasToDirsRequest, CompletionStage<AssignReplicasToDirsResponse>> controller) {
        this.shard = shard;
        this.metadata = metadata;
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.controller = controller;
    }

    /// Starts reporting; called when this node has lost replicas.
    public void tell() {
        shard.execute(() -> {
            if (!busy) {
                busy = true;
                look();
            }
        });
    }

    /// Reports the lost replicas that the metadata still counts on, and repeats while any replica is lost.
    private void look() {
        busy = !metadata.offline().lost().isEmpty();
        if (!busy) {
            return;
        }
        List<TopicData> unknown = unknown(metadata.image());
        if (unknown.isEmpty()) {
            shard.schedule(PAUSE_MS, this::look);
            return;
        }
        controller.apply(request(unknown)).whenComplete((answer, error) -> {
            if (error != null || answer.errorCode() != 0) {
                LOG.atDebug()
                        .addKeyValue("error", error == null ? ErrorCode.of(answer.errorCode()) : error.getMessage())
                        .log("the controller could not be told of failed partitions; trying again");
            }
            shard.schedule(PAUSE_MS, this::look);
        });
    }

    /// Returns the lost replicas that the metadata does not yet mark as lost.
    private List<TopicData> unknown(MetadataImage image) {
        Map<String, TopicData> topics = new LinkedHashMap<>();
        for (TopicPartition lost : metadata.offline().lost()) {
            image.topic(lost.topic())
                    .filter(topic -> topic.partition(lost.partition())
                            .filter(partition -> isCountedOn(partition))
                            .isPresent())
                    .map(TopicImage::id)
                    .ifPresent(id -> topics.computeIfAbsent(
                                    lost.topic(),
                                    _ -> new TopicData().topicId(id).partitions(new ArrayList<>()))
                            .partitions()
                            .add(new PartitionData().partitionIndex(lost.partition())));
        }
        return List.copyOf(topics.values());
    }

    private boolean isCountedOn(PartitionImage partition) {
        return partition.replicas().contains(nodeId) && !partition.isLost(nodeId);
    }

    private AssignReplicasToDirsRequest request(List<TopicData> topics) {
        return new AssignReplicasToDirsRequest()
                .brokerId(nodeId)
                .brokerEpoch(brokerEpoch.getAsLong())
                .directories(List.of(
                        new DirectoryData().id(PartitionImage.LOST_DIRECTORY).topics(topics)));
    }

    /// Handles the request on the active controller. Only losses are recorded: brokers choose directories
    /// themselves.
    public static ControllerResult<AssignReplicasToDirsResponse> decide(
            Controller controller, MetadataImage image, AssignReplicasToDirsRequest request) {
        var lost = new ArrayList<TopicPartition>();
        request.directories().stream()
                .filter(directory -> directory.id().equals(PartitionImage.LOST_DIRECTORY))
                .flatMap(directory -> directory.topics().stream())
                .forEach(topic -> image.topic(topic.topicId())
                        .ifPresent(known -> topic.partitions()
                                .forEach(partition ->
                                        lost.add(new TopicPartition(known.name(), partition.partitionIndex())))));
        ControllerResult<ErrorCode> decided =
                controller.takeOffline(image, request.brokerId(), request.brokerEpoch(), lost);
        return new ControllerResult<>(
                decided.records(),
                new AssignReplicasToDirsResponse().errorCode(decided.response().code()));
    }
}
