package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.RaftRequest;
import io.highwater.broker.core.raft.RaftResponse;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.BeginQuorumEpochRequest;
import io.highwater.broker.protocol.message.BeginQuorumEpochResponse;
import io.highwater.broker.protocol.message.EndQuorumEpochRequest;
import io.highwater.broker.protocol.message.EndQuorumEpochResponse;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.FetchSnapshotRequest;
import io.highwater.broker.protocol.message.FetchSnapshotResponse;
import io.highwater.broker.protocol.message.UpdateRaftVoterRequest;
import io.highwater.broker.protocol.message.UpdateRaftVoterResponse;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.protocol.message.VoteResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.Records;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Maps this replica's Raft requests to Kafka's messages, and the responses back. [RaftRequestHandler] receives them.
final class RaftRequestMapper {
    /// The maximum size that a fetch requests.
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    private final String clusterId;
    private final int timeoutMs;
    private final int maxWaitMs;
    private final Supplier<Optional<Peer>> self;
    private final Consumer<Peer> leaders;

    /// A request, and the function that maps its response.
    record OutboundRequest<R extends Message>(PeerRequest<R> request, Function<R, RaftResponse> meaning) {}

    /// @param timeoutMs the request timeout
    /// @param maxWaitMs the part of the timeout for which the leader may wait for new records
    /// @param self supplies this node's address
    /// @param leaders receives the leader addresses that other nodes report
    RaftRequestMapper(
            String clusterId, int timeoutMs, int maxWaitMs, Supplier<Optional<Peer>> self, Consumer<Peer> leaders) {
        this.self = self;
        this.leaders = leaders;
        this.clusterId = clusterId;
        this.timeoutMs = timeoutMs;
        this.maxWaitMs = maxWaitMs;
    }

    OutboundRequest<?> of(int node, RaftRequest request) {
        return switch (request) {
            case RaftRequest.Vote vote -> vote(vote);
            case RaftRequest.BeginEpoch begin -> begin(node, begin);
            case RaftRequest.EndEpoch end -> end(end);
            case RaftRequest.Fetch fetch -> fetch(fetch);
            case RaftRequest.FetchSnapshot fetch -> fetchSnapshot(fetch);
        };
    }

    OutboundRequest<VoteResponse> vote(RaftRequest.Vote vote) {
        var partition = new VoteRequest.PartitionData()
                .replicaEpoch(vote.epoch())
                .replicaId(vote.candidate().id())
                .replicaDirectoryId(vote.candidate().directoryId())
                .voterDirectoryId(vote.voter().directoryId())
                .lastOffset(vote.end().offset())
                .lastOffsetEpoch(vote.end().epoch())
                .preVote(vote.isPreVote());
        var topic =
                new VoteRequest.TopicData().topicName(RaftRequestHandler.TOPIC).partitions(List.of(partition));
        var body = new VoteRequest()
                .clusterId(clusterId)
                .voterId(vote.voter().id())
                .topics(List.of(topic));
        return new OutboundRequest<>(request(ApiKey.VOTE, 2, body, VoteResponse::read), answer -> {
            if (answer.topics().isEmpty()) {
                return refused(answer.errorCode());
            }
            var voted = answer.topics().getFirst().partitions().getFirst();
            if (ErrorCode.of(voted.errorCode()) == ErrorCode.INCONSISTENT_VOTER_SET) {
                return refused(voted.errorCode());
            }
            return voted.errorCode() == 0
                    ? new RaftResponse.Voted(voted.leaderEpoch(), leader(voted.leaderId()), voted.voteGranted())
                    : failed(voted.errorCode(), voted.leaderEpoch(), voted.leaderId());
        });
    }

    private OutboundRequest<BeginQuorumEpochResponse> begin(int node, RaftRequest.BeginEpoch begin) {
        var partition = new BeginQuorumEpochRequest.PartitionData()
                .leaderId(begin.leaderId())
                .leaderEpoch(begin.epoch());
        var topic = new BeginQuorumEpochRequest.TopicData()
                .topicName(RaftRequestHandler.TOPIC)
                .partitions(List.of(partition));
        var body =
                new BeginQuorumEpochRequest().clusterId(clusterId).voterId(node).topics(List.of(topic));
        self.get()
                .ifPresent(place -> body.leaderEndpoints(List.of(new BeginQuorumEpochRequest.LeaderEndpoint()
                        .name(QuorumAddresses.LISTENER)
                        .host(place.host())
                        .port(place.port()))));
        return new OutboundRequest<>(
                request(ApiKey.BEGIN_QUORUM_EPOCH, 1, body, BeginQuorumEpochResponse::read), answer -> {
                    if (answer.topics().isEmpty()) {
                        return refused(answer.errorCode());
                    }
                    var noted = answer.topics().getFirst().partitions().getFirst();
                    return noted(noted.errorCode(), noted.leaderEpoch(), noted.leaderId());
                });
    }

    private OutboundRequest<EndQuorumEpochResponse> end(RaftRequest.EndEpoch end) {
        var partition = new EndQuorumEpochRequest.PartitionData()
                .leaderId(end.leaderId())
                .leaderEpoch(end.epoch())
                .preferredCandidates(end.successors().stream()
                        .map(id -> new EndQuorumEpochRequest.ReplicaInfo().candidateId(id))
                        .toList());
        var topic = new EndQuorumEpochRequest.TopicData()
                .topicName(RaftRequestHandler.TOPIC)
                .partitions(List.of(partition));
        var body = new EndQuorumEpochRequest().clusterId(clusterId).topics(List.of(topic));
        return new OutboundRequest<>(
                request(ApiKey.END_QUORUM_EPOCH, 1, body, EndQuorumEpochResponse::read), answer -> {
                    if (answer.topics().isEmpty()) {
                        return refused(answer.errorCode());
                    }
                    var noted = answer.topics().getFirst().partitions().getFirst();
                    return noted(noted.errorCode(), noted.leaderEpoch(), noted.leaderId());
                });
    }

    private OutboundRequest<FetchResponse> fetch(RaftRequest.Fetch fetch) {
        var partition = new FetchRequest.FetchPartition()
                .currentLeaderEpoch(fetch.epoch())
                .fetchOffset(fetch.offset())
                .lastFetchedEpoch(fetch.lastEpoch())
                .partitionMaxBytes(MAX_BYTES)
                .replicaDirectoryId(fetch.replica().directoryId())
                .highWatermark(fetch.highWatermark());
        var body = new FetchRequest()
                .clusterId(clusterId)
                .replicaState(new FetchRequest.ReplicaState()
                        .replicaId(fetch.replica().id()))
                .maxWaitMs(maxWaitMs)
                .maxBytes(MAX_BYTES)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(RaftRequestHandler.TOPIC_ID)
                        .partitions(List.of(partition))));
        return new OutboundRequest<>(request(ApiKey.FETCH, 18, body, FetchResponse::read), answer -> {
            answer.nodeEndpoints().forEach(node -> leaders.accept(new Peer(node.nodeId(), node.host(), node.port())));
            return answer.responses().isEmpty()
                    ? refused(answer.errorCode())
                    : fetched(answer.responses().getFirst().partitions().getFirst());
        });
    }

    private static RaftResponse fetched(FetchResponse.PartitionData fetched) {
        int epoch = fetched.currentLeader().leaderEpoch();
        OptionalInt leader = leader(fetched.currentLeader().leaderId());
        if (fetched.errorCode() != 0) {
            return failed(fetched.errorCode(), epoch, fetched.currentLeader().leaderId());
        }
        if (fetched.divergingEpoch().endOffset() >= 0) {
            var diverging = fetched.divergingEpoch();
            return new RaftResponse.Diverged(epoch, leader, new LogPosition(diverging.endOffset(), diverging.epoch()));
        }
        if (fetched.snapshotId().endOffset() >= 0) {
            var snapshot = fetched.snapshotId();
            return new RaftResponse.SnapshotFirst(
                    epoch, leader, new LogPosition(snapshot.endOffset(), snapshot.epoch()));
        }
        Records records = fetched.records();
        return new RaftResponse.Fetched(
                epoch, leader, fetched.highWatermark(), records == null ? BufferRecords.EMPTY : records);
    }

    private OutboundRequest<FetchSnapshotResponse> fetchSnapshot(RaftRequest.FetchSnapshot fetch) {
        var partition = new FetchSnapshotRequest.PartitionSnapshot()
                .currentLeaderEpoch(fetch.epoch())
                .snapshotId(new FetchSnapshotRequest.SnapshotId()
                        .endOffset(fetch.snapshot().offset())
                        .epoch(fetch.snapshot().epoch()))
                .position(fetch.position())
                .replicaDirectoryId(fetch.replica().directoryId());
        var body = new FetchSnapshotRequest()
                .clusterId(clusterId)
                .replicaId(fetch.replica().id())
                .maxBytes(MAX_BYTES)
                .topics(List.of(new FetchSnapshotRequest.TopicSnapshot()
                        .name(RaftRequestHandler.TOPIC)
                        .partitions(List.of(partition))));
        return new OutboundRequest<>(request(ApiKey.FETCH_SNAPSHOT, 1, body, FetchSnapshotResponse::read), answer -> {
            if (answer.topics().isEmpty()) {
                return refused(answer.errorCode());
            }
            var part = answer.topics().getFirst().partitions().getFirst();
            int epoch = part.currentLeader().leaderEpoch();
            int leaderId = part.currentLeader().leaderId();
            return part.errorCode() != 0
                    ? failed(part.errorCode(), epoch, leaderId)
                    : new RaftResponse.SnapshotPart(
                            epoch,
                            leader(leaderId),
                            new LogPosition(
                                    part.snapshotId().endOffset(),
                                    part.snapshotId().epoch()),
                            part.size(),
                            part.position(),
                            part.unalignedRecords());
        });
    }

    /// Builds the request that reports a voter's endpoints to the leader.
    PeerRequest<UpdateRaftVoterResponse> update(int epoch, Voter voter) {
        var body = new UpdateRaftVoterRequest()
                .clusterId(clusterId)
                .currentLeaderEpoch(epoch)
                .voterId(voter.key().id())
                .voterDirectoryId(voter.key().directoryId())
                .listeners(voter.endpoints().stream()
                        .map(place -> new UpdateRaftVoterRequest.Listener()
                                .name(place.listener())
                                .host(place.host())
                                .port(place.port()))
                        .toList());
        return request(ApiKey.UPDATE_RAFT_VOTER, 0, body, UpdateRaftVoterResponse::read);
    }

    private <R extends Message> PeerRequest<R> request(
            ApiKey key, int version, Message body, BiFunction<MessageReader, Short, R> reader) {
        return new PeerRequest<>(key, (short) version, body, reader, timeoutMs);
    }

    private static RaftResponse noted(short error, int epoch, int leaderId) {
        return error == 0 ? new RaftResponse.Noted(epoch, leader(leaderId)) : failed(error, epoch, leaderId);
    }

    private static RaftResponse failed(short error, int epoch, int leaderId) {
        return new RaftResponse.Failed(ErrorCode.of(error), epoch, leader(leaderId));
    }

    /// Throws for a request that was rejected as a whole, for a reason unrelated to epochs.
    private static RaftResponse refused(short error) {
        throw new RefusedByPeerException(ErrorCode.of(error));
    }

    private static OptionalInt leader(int id) {
        return id < 0 ? OptionalInt.empty() : OptionalInt.of(id);
    }
}
