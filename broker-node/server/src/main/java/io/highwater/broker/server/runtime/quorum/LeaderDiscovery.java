package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.RaftEvent;
import io.highwater.broker.core.raft.RaftRequest;
import io.highwater.broker.core.raft.RaftResponse;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Queries other nodes for the leader while this node has no quorum. Raft only contacts the voters in its own log,
/// which may have been replaced, or may name a leader whose address is not in that log.
///
/// Thread-safety: none; owned by the controller's shard.
final class LeaderDiscovery {
    /// Nodes to query per round, so that a large cluster without a quorum does not flood itself.
    private static final int NODES_PER_ROUND = 8;

    private final RaftRequest.Fetch question;
    private final RaftRequestMapper mapper;
    private final Peers peers;
    private final Shard shard;
    private final int intervalMs;
    private long dueMs;
    private int next;

    /// @param intervalMs the time without a quorum before the first round, and between rounds
    LeaderDiscovery(ReplicaKey self, RaftRequestMapper mapper, Peers peers, Shard shard, int intervalMs) {
        // No leader has epoch 0, so every node rejects this fetch and returns its leader's id and address.
        this.question = new RaftRequest.Fetch(0, self, 0, 0, 0);
        this.mapper = mapper;
        this.peers = peers;
        this.shard = shard;
        this.intervalMs = intervalMs;
        postpone();
    }

    /// Postpones the next round by one interval, for example because this node has a quorum.
    void postpone() {
        dueMs = shard.monotonicMs() + intervalMs;
    }

    /// Queries some of the nodes, if a round is due.
    ///
    /// @param listener receives the responses that name a leader
    void ask(Supplier<List<Peer>> nodes, Consumer<RaftEvent.Answered> listener) {
        if (shard.monotonicMs() < dueMs) {
            return;
        }
        postpone();
        List<Peer> all = nodes.get();
        for (int count = 0; count < Math.min(all.size(), NODES_PER_ROUND); count++) {
            next = (next + 1) % all.size();
            ask(all.get(next), mapper.of(all.get(next).id(), question), listener);
        }
    }

    private <R extends Message> void ask(
            Peer node, RaftRequestMapper.OutboundRequest<R> outbound, Consumer<RaftEvent.Answered> listener) {
        peers.ask(shard, node, outbound.request()).thenApply(outbound.meaning()).thenAccept(answer -> {
            if (answer instanceof RaftResponse.Failed && answer.leaderId().isPresent()) {
                listener.accept(new RaftEvent.Answered(node.id(), question, answer));
            }
        });
    }
}
