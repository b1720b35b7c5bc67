package io.highwater.broker.server.api.cluster;

import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.raft.LeaderState.ReplicaProgress;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.DescribeQuorumRequest;
import io.highwater.broker.protocol.message.DescribeQuorumResponse;
import io.highwater.broker.protocol.message.DescribeQuorumResponse.PartitionData;
import io.highwater.broker.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.quorum.Quorum;
import io.highwater.broker.server.runtime.quorum.QuorumStatus;
import java.util.Comparator;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/// Handles DescribeQuorum: returns the leader's view of the voters, the observers and their log end offsets (KIP-595,
/// KIP-836, KIP-853).
public record DescribeQuorumHandler(Quorum quorum) implements Handler<DescribeQuorumRequest, DescribeQuorumResponse> {
    private static final Api<DescribeQuorumRequest, DescribeQuorumResponse> API =
            Api.of(ApiKey.DESCRIBE_QUORUM, 0, 2, DescribeQuorumRequest::read);
    private static final short FIRST_WITH_NODES = 2;

    @Override
    public Api<DescribeQuorumRequest, DescribeQuorumResponse> api() {
        return API;
    }

    @Override
    public boolean isForController() {
        return true;
    }

    @Override
    public CompletionStage<DescribeQuorumResponse> handle(Call call, DescribeQuorumRequest request) {
        return quorum.status().thenApply(status -> describe(call, request, status));
    }

    private static DescribeQuorumResponse describe(Call call, DescribeQuorumRequest request, QuorumStatus status) {
        var response = new DescribeQuorumResponse();
        for (var topic : Entries.once(request.topics(), DescribeQuorumRequest.TopicData::topicName)) {
            var described = new DescribeQuorumResponse.TopicData().topicName(topic.topicName());
            Entries.once(topic.partitions(), DescribeQuorumRequest.PartitionData::partitionIndex)
                    .forEach(partition -> described
                            .partitions()
                            .add(describe(call, topic.topicName(), partition.partitionIndex(), status)));
            response.topics().add(described);
        }
        if (call.version() >= FIRST_WITH_NODES) {
            status.voters().voters().forEach(voter -> response.nodes().add(node(voter)));
        } else {
            response.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .flatMap(partition ->
                            Stream.concat(partition.currentVoters().stream(), partition.observers().stream()))
                    .forEach(replica -> replica.replicaDirectoryId(Uuid.ZERO));
        }
        return response;
    }

    private static PartitionData describe(Call call, String topic, int partition, QuorumStatus status) {
        var described = new PartitionData().partitionIndex(partition);
        if (!topic.equals(InternalTopics.CLUSTER_METADATA) || partition != 0) {
            return described
                    .errorCode(call.code(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION))
                    .errorMessage("There is a quorum for %s-0 only, not for %s-%s."
                            .formatted(InternalTopics.CLUSTER_METADATA, topic, partition));
        }
        return described
                .leaderId(status.leaderId().orElse(-1))
                .leaderEpoch(status.epoch())
                .highWatermark(status.highWatermark())
                .currentVoters(status.voters().voters().stream()
                        .map(voter -> voter(voter.key(), status))
                        .toList())
                .observers(status.replicas().stream()
                        .filter(replica -> !status.voters().contains(replica.replica()))
                        .sorted(Comparator.comparingInt(
                                replica -> replica.replica().id()))
                        .map(replica -> state(replica, status))
                        .toList());
    }

    private static ReplicaState voter(ReplicaKey voter, QuorumStatus status) {
        if (voter.id() == status.self().id()) {
            return new ReplicaState()
                    .replicaId(voter.id())
                    .replicaDirectoryId(status.self().directoryId())
                    .logEndOffset(status.nextOffset())
                    .lastFetchTimestamp(status.nowMs())
                    .lastCaughtUpTimestamp(status.nowMs());
        }
        return status.replicas().stream()
                .filter(replica -> replica.replica().matches(voter))
                .findFirst()
                .map(replica -> state(replica, status).replicaDirectoryId(voter.directoryId()))
                .orElseGet(() -> new ReplicaState()
                        .replicaId(voter.id())
                        .replicaDirectoryId(voter.directoryId())
                        .logEndOffset(-1));
    }

    private static long time(long ms, QuorumStatus status) {
        return ms < 0 ? -1 : ms + status.clockMs();
    }

    private static ReplicaState state(ReplicaProgress replica, QuorumStatus status) {
        return new ReplicaState()
                .replicaId(replica.replica().id())
                .replicaDirectoryId(replica.replica().directoryId())
                .logEndOffset(replica.nextOffset())
                .lastFetchTimestamp(time(replica.lastFetchMs(), status))
                .lastCaughtUpTimestamp(time(replica.lastCaughtUpMs(), status));
    }

    private static DescribeQuorumResponse.Node node(Voter voter) {
        return new DescribeQuorumResponse.Node()
                .nodeId(voter.key().id())
                .listeners(voter.endpoints().stream()
                        .map(endpoint -> new DescribeQuorumResponse.Listener()
                                .name(endpoint.listener())
                                .host(endpoint.host())
                                .port(endpoint.port()))
                        .toList());
    }
}
