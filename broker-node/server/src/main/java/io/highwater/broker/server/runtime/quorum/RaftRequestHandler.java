package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.RaftRequest;
import io.highwater.broker.core.raft.RaftResponse;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BeginQuorumEpochRequest;
import io.highwater.broker.protocol.message.BeginQuorumEpochResponse;
import io.highwater.broker.protocol.message.EndQuorumEpochRequest;
import io.highwater.broker.protocol.message.EndQuorumEpochResponse;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.FetchSnapshotRequest;
import io.highwater.broker.protocol.message.FetchSnapshotResponse;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.protocol.message.VoteResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.runtime.peer.Peer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Handles the Raft requests of other quorum replicas, in Kafka's protocol. A request for another cluster, voter or
/// topic is rejected as a whole.
public final class RaftRequestHandler {
    static final String TOPIC = "__cluster_metadata";
    /// Kafka's fixed id of the metadata topic.
    static final Uuid TOPIC_ID = new Uuid(0, 1);

    private static final int NO_NODE = -1;

    /// The maximum length of a DNS name.
    private static final int MAX_HOST_LENGTH = 255;

    private final Quorum quorum;
    private final String clusterId;
    private final int nodeId;

    public RaftRequestHandler(Quorum quorum, String clusterId, int nodeId) {
        this.quorum = quorum;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
    }

    /// Whether a fetch is for the metadata log, which the quorum serves itself.
    public static boolean isForQuorum(FetchRequest request) {
        return request.topics().size() == 1
                && request.topics().getFirst().topicId().equals(TOPIC_ID);
    }

    private <T> ErrorCode check(
            @Nullable String cluster, int voterId, List<T> topics, Function<T, List<?>> partitions) {
        if (cluster != null && !cluster.equals(clusterId)) {
            return ErrorCode.INCONSISTENT_CLUSTER_ID;
        }
        if (topics.size() > 1
                || topics.stream().anyMatch(topic -> partitions.apply(topic).size() != 1)) {
            return ErrorCode.INVALID_REQUEST;
        }
        return voterId >= 0 && voterId != nodeId ? ErrorCode.INVALID_VOTER_KEY : ErrorCode.NONE;
    }

    public CompletionStage<VoteResponse> vote(VoteRequest request) {
        ErrorCode error =
                check(request.clusterId(), request.voterId(), request.topics(), VoteRequest.TopicData::partitions);
        if (error != ErrorCode.NONE || request.topics().isEmpty()) {
            return CompletableFuture.completedFuture(new VoteResponse().errorCode(error.code()));
        }
        var asked = request.topics().getFirst().partitions().getFirst();
        var vote = new RaftRequest.Vote(
                asked.replicaEpoch(),
                new ReplicaKey(asked.replicaId(), asked.replicaDirectoryId()),
                new ReplicaKey(nodeId, asked.voterDirectoryId()),
                new LogPosition(asked.lastOffset(), asked.lastOffsetEpoch()),
                asked.preVote());
        return quorum.answer(vote)
                .thenApply(answer -> new VoteResponse()
                        .topics(List.of(new VoteResponse.TopicData()
                                .topicName(TOPIC)
                                .partitions(List.of(new VoteResponse.PartitionData()
                                        .errorCode(error(answer))
                                        .leaderEpoch(answer.epoch())
                                        .leaderId(leader(answer))
                                        .voteGranted(
                                                answer instanceof RaftResponse.Voted voted && voted.granted()))))));
    }

    public CompletionStage<BeginQuorumEpochResponse> begin(BeginQuorumEpochRequest request) {
        ErrorCode error = check(
                request.clusterId(),
                request.voterId(),
                request.topics(),
                BeginQuorumEpochRequest.TopicData::partitions);
        if (error != ErrorCode.NONE || request.topics().isEmpty()) {
            return CompletableFuture.completedFuture(new BeginQuorumEpochResponse().errorCode(error.code()));
        }
        var asked = request.topics().getFirst().partitions().getFirst();
        request.leaderEndpoints().stream()
                .findFirst()
                .filter(place -> !place.host().isEmpty()
                        && place.host().length() <= MAX_HOST_LENGTH
                        && asked.leaderId() != nodeId)
                .ifPresent(place -> quorum.heard(new Peer(asked.leaderId(), place.host(), place.port())));
        return quorum.answer(new RaftRequest.BeginEpoch(asked.leaderEpoch(), asked.leaderId()))
                .thenApply(answer -> new BeginQuorumEpochResponse()
                        .topics(List.of(new BeginQuorumEpochResponse.TopicData()
                                .topicName(TOPIC)
                                .partitions(List.of(new BeginQuorumEpochResponse.PartitionData()
                                        .errorCode(error(answer))
                                        .leaderEpoch(answer.epoch())
                                        .leaderId(leader(answer)))))));
    }

    public CompletionStage<EndQuorumEpochResponse> end(EndQuorumEpochRequest request) {
        ErrorCode error =
                check(request.clusterId(), NO_NODE, request.topics(), EndQuorumEpochRequest.TopicData::partitions);
        if (error != ErrorCode.NONE || request.topics().isEmpty()) {
            return CompletableFuture.completedFuture(new EndQuorumEpochResponse().errorCode(error.code()));
        }
        var asked = request.topics().getFirst().partitions().getFirst();
        List<Integer> successors = asked.preferredCandidates().isEmpty()
                ? asked.preferredSuccessors()
                : asked.preferredCandidates().stream()
                        .map(EndQuorumEpochRequest.ReplicaInfo::candidateId)
                        .toList();
        return quorum.answer(new RaftRequest.EndEpoch(asked.leaderEpoch(), asked.leaderId(), successors))
                .thenApply(answer -> new EndQuorumEpochResponse()
                        .topics(List.of(new EndQuorumEpochResponse.TopicData()
                                .topicName(TOPIC)
                                .partitions(List.of(new EndQuorumEpochResponse.PartitionData()
                                        .errorCode(error(answer))
                                        .leaderEpoch(answer.epoch())
                                        .leaderId(leader(answer)))))));
    }

    public CompletionStage<FetchResponse> fetch(FetchRequest request) {
        ErrorCode error = check(request.clusterId(), NO_NODE, request.topics(), FetchRequest.FetchTopic::partitions);
        if (error != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(new FetchResponse().errorCode(error.code()));
        }
        var asked = request.topics().getFirst().partitions().getFirst();
        var fetch = new RaftRequest.Fetch(
                asked.currentLeaderEpoch(),
                new ReplicaKey(request.replicaState().replicaId(), asked.replicaDirectoryId()),
                asked.fetchOffset(),
                asked.lastFetchedEpoch(),
                asked.highWatermark());
        return quorum.answer(fetch)
                .thenApply(answer -> new FetchResponse()
                        .responses(List.of(new FetchResponse.FetchableTopicResponse()
                                .topicId(TOPIC_ID)
                                .partitions(List.of(fetched(answer)))))
                        .nodeEndpoints(answer instanceof RaftResponse.Failed ? leader() : List.of()));
    }

    /// Returns the leader's endpoint for a response, because the sender's log may not contain it yet.
    private List<FetchResponse.NodeEndpoint> leader() {
        return quorum.leader().stream()
                .map(leader -> new FetchResponse.NodeEndpoint()
                        .nodeId(leader.id())
                        .host(leader.host())
                        .port(leader.port()))
                .toList();
    }

    private static FetchResponse.PartitionData fetched(RaftResponse answer) {
        var fetched = new FetchResponse.PartitionData()
                .errorCode(error(answer))
                .highWatermark(-1)
                .records(BufferRecords.EMPTY)
                .currentLeader(new FetchResponse.LeaderIdAndEpoch()
                        .leaderId(leader(answer))
                        .leaderEpoch(answer.epoch()));
        return switch (answer) {
            case RaftResponse.Fetched records ->
                fetched.highWatermark(records.highWatermark()).records(records.records());
            case RaftResponse.Diverged diverged ->
                fetched.divergingEpoch(new FetchResponse.EpochEndOffset()
                        .epoch(diverged.end().epoch())
                        .endOffset(diverged.end().offset()));
            case RaftResponse.SnapshotFirst first ->
                fetched.snapshotId(new FetchResponse.SnapshotId()
                        .epoch(first.snapshot().epoch())
                        .endOffset(first.snapshot().offset()));
            case RaftResponse.Failed _, RaftResponse.Voted _, RaftResponse.Noted _, RaftResponse.SnapshotPart _ ->
                fetched;
        };
    }

    public CompletionStage<FetchSnapshotResponse> fetchSnapshot(FetchSnapshotRequest request) {
        ErrorCode error =
                check(request.clusterId(), NO_NODE, request.topics(), FetchSnapshotRequest.TopicSnapshot::partitions);
        if (error != ErrorCode.NONE || request.topics().isEmpty()) {
            return CompletableFuture.completedFuture(new FetchSnapshotResponse().errorCode(error.code()));
        }
        var asked = request.topics().getFirst().partitions().getFirst();
        var fetch = new RaftRequest.FetchSnapshot(
                asked.currentLeaderEpoch(),
                new ReplicaKey(request.replicaId(), asked.replicaDirectoryId()),
                new LogPosition(
                        asked.snapshotId().endOffset(), asked.snapshotId().epoch()),
                asked.position());
        return quorum.answer(fetch).thenApply(answer -> {
            var part = new FetchSnapshotResponse.PartitionSnapshot()
                    .errorCode(error(answer))
                    .snapshotId(new FetchSnapshotResponse.SnapshotId()
                            .endOffset(asked.snapshotId().endOffset())
                            .epoch(asked.snapshotId().epoch()))
                    .currentLeader(new FetchSnapshotResponse.LeaderIdAndEpoch()
                            .leaderId(leader(answer))
                            .leaderEpoch(answer.epoch()))
                    .unalignedRecords(BufferRecords.EMPTY);
            if (answer instanceof RaftResponse.SnapshotPart bytes) {
                part.size(bytes.size()).position(bytes.position()).unalignedRecords(bytes.bytes());
            }
            return new FetchSnapshotResponse()
                    .topics(List.of(new FetchSnapshotResponse.TopicSnapshot()
                            .name(TOPIC)
                            .partitions(List.of(part))));
        });
    }

    private static short error(RaftResponse answer) {
        return answer instanceof RaftResponse.Failed failed ? failed.error().code() : 0;
    }

    private static int leader(RaftResponse answer) {
        return answer.leaderId().orElse(NO_NODE);
    }
}
