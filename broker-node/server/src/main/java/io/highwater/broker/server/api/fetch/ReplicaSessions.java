package io.highwater.broker.server.api.fetch;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/// The fetch sessions of the followers connected to one shard, a few for each other node.
///
/// Thread-safety: none; owned by the shard.
final class ReplicaSessions {
    private static final int FIRST_EPOCH = 0;
    /// The idle time after which a session is dropped. A follower that still used it would have fetched by then.
    private static final long FORGOTTEN_NS = 60_000_000_000L;

    /// The maximum of a follower's sessions that it opened but never reused. Each is notified of every append.
    private static final int MAX_UNUSED = 64;

    private final Node node;
    private final Shard shard;
    private final FetchHandler.Settings settings;
    private final SmallFetchThrottle smallFetches;
    private final Budget budget;
    private final RandomGenerator random;
    private final SequencedMap<Integer, Kept> sessions = new LinkedHashMap<>();

    /// A cached session and its size as charged to the budget.
    private static final class Kept {
        final int id;
        final ReplicaSession session;
        final String owner;
        long bytes;

        Kept(int id, ReplicaSession session, String owner) {
            this.id = id;
            this.session = session;
            this.owner = owner;
        }
    }

    /// @param budget the memory budget, shared with the other shards
    /// @param random generates the session ids
    ReplicaSessions(Node node, Shard shard, FetchHandler.Settings settings, Budget budget, RandomGenerator random) {
        this.settings = settings;
        this.node = node;
        this.shard = shard;
        this.smallFetches = new SmallFetchThrottle(shard);
        this.budget = budget;
        this.random = random;
    }

    CompletionStage<FetchResponse> fetch(Call call, FetchRequest request) {
        int replica = request.replicaState().replicaId();
        boolean isFirst = request.sessionEpoch() == FIRST_EPOCH;
        Kept kept = isFirst ? begin(replica, request.sessionId()) : sessions.get(request.sessionId());
        List<FetchTarget> targets = FetchSessionCache.targets(request);
        if (kept == null || kept.session.replica() != replica || !resize(kept, kept.session.sizeWith(targets))) {
            return CompletableFuture.completedFuture(
                    new FetchResponse().errorCode(call.code(ErrorCode.FETCH_SESSION_ID_NOT_FOUND)));
        }
        return kept.session.fetch(call, request, targets, isFirst);
    }

    private Kept begin(int replica, int formerId) {
        int unused = 0;
        for (Kept kept : List.copyOf(sessions.reversed().values())) {
            boolean isOwn = kept.session.replica() == replica;
            boolean isSpare = isOwn && kept.session.isUnused() && ++unused > MAX_UNUSED;
            if (isSpare || kept.session.isIdleFor(FORGOTTEN_NS) || (isOwn && kept.id == formerId)) {
                end(kept);
            }
        }
        // Ids are random, so that a follower that reconnects to another shard does not hit a foreign session.
        int id = random.nextInt(1, Integer.MAX_VALUE);
        // Unregistered broker ids share one budget owner, so that they cannot crowd out real followers.
        String owner = node.metadata().image().brokers().containsKey(replica) ? "node " + replica : "unknown nodes";
        var kept = new Kept(id, new ReplicaSession(node, shard, settings, smallFetches, id, replica), owner);
        Kept namesake = sessions.get(id);
        if (namesake != null) {
            end(namesake);
        }
        sessions.put(id, kept);
        return kept;
    }

    /// Charges a session's new size. Over budget, evicts the follower's oldest sessions, and finally this one.
    private boolean resize(Kept kept, int partitions) {
        long growth =
                FetchSessionCache.SESSION_BYTES + (long) FetchSessionCache.PARTITION_BYTES * partitions - kept.bytes;
        if (growth == 0) {
            return true;
        }
        for (Kept other : List.copyOf(sessions.values())) {
            if (growth > 0
                    && other.id != kept.id
                    && other.owner.equals(kept.owner)
                    && !budget.hasRoom(kept.owner, growth)) {
                end(other);
            }
        }
        if (!budget.tryTake(kept.owner, growth)) {
            end(kept);
            return false;
        }
        kept.bytes += growth;
        return true;
    }

    private void end(Kept kept) {
        sessions.remove(kept.id);
        budget.add(kept.owner, -kept.bytes);
        kept.session.end();
    }
}
