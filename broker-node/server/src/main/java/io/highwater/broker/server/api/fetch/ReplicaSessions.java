package io.highwater.broker.server.api.fetch;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/// The sessions of followers whose connections belong to one shard. There are a few for each other node of the
/// cluster.
///
/// Thread-safety: none; owned by the shard.
final class ReplicaSessions {
    private static final int FIRST_EPOCH = 0;
    /// A follower comes back after its longest wait; one that does not has another session by now.
    private static final long FORGOTTEN_NS = 60_000_000_000L;

    /// Each session hears of every append, so a follower that only ever begins them must not pile them up.
    private static final int MAX_UNUSED = 64;

    private final Node node;
    private final Shard shard;
    private final ReplicationThrottle throttle;
    private final Trickle trickle;
    private final RandomGenerator random;
    private final SequencedMap<Integer, ReplicaSession> sessions = new LinkedHashMap<>();

    /// @param random for the ids
    ReplicaSessions(Node node, Shard shard, ReplicationThrottle throttle, RandomGenerator random) {
        this.throttle = throttle;
        this.node = node;
        this.shard = shard;
        this.trickle = new Trickle(shard);
        this.random = random;
    }

    CompletionStage<FetchResponse> fetch(Call call, FetchRequest request) {
        if (request.sessionEpoch() == FIRST_EPOCH) {
            return begin(request).fetch(call, request, true);
        }
        ReplicaSession session = sessions.get(request.sessionId());
        if (session == null || session.replica() != request.replicaState().replicaId()) {
            return CompletableFuture.completedFuture(
                    new FetchResponse().errorCode(call.code(ErrorCode.FETCH_SESSION_ID_NOT_FOUND)));
        }
        return session.fetch(call, request, false);
    }

    private ReplicaSession begin(FetchRequest request) {
        int unused = 0;
        for (Iterator<ReplicaSession> all = sessions.reversed().values().iterator(); all.hasNext(); ) {
            ReplicaSession session = all.next();
            boolean isOwnUnused = session.replica() == request.replicaState().replicaId() && session.isUnused();
            unused += isOwnUnused ? 1 : 0;
            if (session.isIdleFor(FORGOTTEN_NS) || (isOwnUnused && unused > MAX_UNUSED)) {
                session.end();
                all.remove();
            }
        }
        ReplicaSession before = sessions.remove(request.sessionId());
        if (before != null) {
            before.end();
        }
        // Random: a follower whose new connection belongs to another shard must not meet the session of another one.
        int id = random.nextInt(1, Integer.MAX_VALUE);
        var session = new ReplicaSession(
                node, shard, throttle, trickle, id, request.replicaState().replicaId());
        sessions.put(id, session);
        return session;
    }
}
