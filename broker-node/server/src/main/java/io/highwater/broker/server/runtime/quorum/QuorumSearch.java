package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeClusterRequest;
import io.highwater.broker.protocol.message.DescribeClusterResponse;
import io.highwater.broker.protocol.message.DescribeQuorumRequest;
import io.highwater.broker.protocol.message.DescribeQuorumResponse;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.protocol.message.VoteResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Discovers the quorum for a node that is configured only with `controller.quorum.bootstrap.servers`.
///
/// Thread-safety: any thread; results complete on the shard.
public final class QuorumSearch {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumSearch.class);
    private static final int TIMEOUT_MS = 2_000;
    private static final int PAUSE_MS = 250;
    private static final int COMPLAIN_AFTER = 20;

    private final Shard shard;
    private final Peers peers;
    private final List<Peer> servers;

    /// @param servers the nodes to query; the id of a bootstrap server is unknown, and negative
    public QuorumSearch(Shard shard, Peers peers, List<Peer> servers) {
        this.shard = shard;
        this.peers = peers;
        this.servers = List.copyOf(servers);
    }

    /// Requests the current voter set.
    public CompletionStage<VoterSet> voters() {
        var request = new DescribeQuorumRequest()
                .topics(List.of(new DescribeQuorumRequest.TopicData()
                        .topicName(RaftRequestHandler.TOPIC)
                        .partitions(List.of(new DescribeQuorumRequest.PartitionData()))));
        return ask(new PeerRequest<>(
                        ApiKey.DESCRIBE_QUORUM, (short) 2, request, DescribeQuorumResponse::read, TIMEOUT_MS))
                .thenApply(QuorumSearch::voters);
    }

    /// Requests the cluster id, for a node with an empty disk.
    public CompletionStage<String> clusterId() {
        return ask(new PeerRequest<>(
                        ApiKey.DESCRIBE_CLUSTER,
                        (short) 1,
                        new DescribeClusterRequest(),
                        DescribeClusterResponse::read,
                        TIMEOUT_MS))
                .thenApply(DescribeClusterResponse::clusterId);
    }

    /// Counts the voters that have another cluster id. Each is sent one empty Vote request, which a node handles
    /// even before it is in service.
    public CompletionStage<Long> countVotersOutside(String clusterId) {
        var probe = new PeerRequest<>(
                ApiKey.VOTE, (short) 2, new VoteRequest().clusterId(clusterId), VoteResponse::read, TIMEOUT_MS);
        Function<Peer, CompletionStage<Boolean>> isOutside = voter -> peers.ask(shard, voter, probe)
                .handle((answer, error) ->
                        error == null && answer.errorCode() == ErrorCode.INCONSISTENT_CLUSTER_ID.code());
        List<Peer> voters = servers.stream().filter(server -> server.id() >= 0).toList();
        return shard.ask(() -> ScatterGather.gather(shard, voters, _ -> shard, isOutside))
                .thenApply(answers ->
                        answers.stream().filter(Boolean::booleanValue).count());
    }

    /// Tries the servers in rotation until one responds.
    private <R extends Message> CompletionStage<R> ask(PeerRequest<R> request) {
        var answer = new CompletableFuture<R>();
        shard.execute(() -> ask(request, 0, answer));
        return answer;
    }

    private <R extends Message> void ask(PeerRequest<R> request, int attempt, CompletableFuture<R> found) {
        peers.ask(shard, servers.get(attempt % servers.size()), request).whenComplete((answer, error) -> {
            if (error == null && !(answer instanceof DescribeQuorumResponse quorum && quorum.errorCode() != 0)) {
                found.complete(answer);
                return;
            }
            if (attempt > 0 && attempt % COMPLAIN_AFTER == 0) {
                LOG.atWarn()
                        .log(
                                "no node at {} knows the quorum yet; one node must run without "
                                        + "controller.quorum.bootstrap.servers, or all name the same "
                                        + "controller.quorum.voters",
                                servers);
            }
            shard.schedule(PAUSE_MS, () -> ask(request, attempt + 1, found));
        });
    }

    private static VoterSet voters(DescribeQuorumResponse answer) {
        var voters = new ArrayList<Voter>();
        for (DescribeQuorumResponse.TopicData topic : answer.topics()) {
            topic.partitions().stream()
                    .flatMap(partition -> partition.currentVoters().stream())
                    .forEach(voter -> voters.add(new Voter(
                            new ReplicaKey(voter.replicaId(), voter.replicaDirectoryId()),
                            endpoints(answer, voter.replicaId()))));
        }
        return VoterSet.of(voters);
    }

    private static List<Voter.Endpoint> endpoints(DescribeQuorumResponse answer, int nodeId) {
        return answer.nodes().stream()
                .filter(node -> node.nodeId() == nodeId)
                .flatMap(node -> node.listeners().stream())
                .map(listener -> new Voter.Endpoint(listener.name(), listener.host(), listener.port()))
                .toList();
    }
}
