package io.highwater.broker.server.api.fetch;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.FetchRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The fetch sessions of one shard. A client that reconnects to another shard gets an unknown-session error and starts
/// a new session, which costs one full fetch request.
///
/// Sessions are only an optimization: without one, a client lists all partitions in each request. No session is created
/// if the client lists a partition that it cannot read, or if its user's memory budget is exhausted.
///
/// Thread-safety: none; owned by the shard.
final class FetchSessionCache {

    private static final int FIRST_EPOCH = 0;
    private static final int LAST_EPOCH = -1;
    private static final short FIRST_VERSION_BY_TOPIC_ID = 13;
    /// The idle time after which a session may be evicted for a new one.
    private static final long EVICTION_MS = 120_000;

    /// Estimated heap size of a session without its partitions, in bytes.
    static final int SESSION_BYTES = 600;

    static final int PARTITION_BYTES = 280;

    private final Executor shard;
    private final int slots;
    private final Budget budget;
    private final RandomGenerator random;
    private final Map<Integer, Kept> sessions = new LinkedHashMap<>();

    /// @param budget the memory budget, shared with the other shards
    /// @param random generates the session ids
    FetchSessionCache(Executor shard, int slots, Budget budget, RandomGenerator random) {
        this.shard = shard;
        this.slots = slots;
        this.budget = budget;
        this.random = random;
    }

    /// The client of a fetch request.
    ///
    /// @param mayRead whether a partition exists and the client is authorized to read it
    record Reader(String user, Predicate<FetchTarget.Key> mayRead) {}

    /// @param bytes the session's size as charged to the budget
    private record Kept(FetchSession session, String user, long bytes) {}

    /// The session that a fetch request resolves to.
    ///
    /// @param error the top-level error of the response, or `NONE`
    /// @param full whether the response must include every partition
    record Context(ErrorCode error, FetchSession session, boolean full) {
        int sessionId() {
            return session.id();
        }
    }

    Context begin(FetchRequest request, short version, Reader reader, long nowMs) {
        boolean byTopicId = version >= FIRST_VERSION_BY_TOPIC_ID;
        int epoch = request.sessionEpoch();
        Kept known = sessions.get(request.sessionId());
        Kept own = known != null && known.user().equals(reader.user()) ? known : null;
        if (epoch != FIRST_EPOCH && epoch != LAST_EPOCH) {
            return own == null
                    ? failed(ErrorCode.FETCH_SESSION_ID_NOT_FOUND)
                    : resume(own, request, byTopicId, reader, nowMs);
        }
        if (own != null) {
            close(own);
        }
        List<FetchTarget> targets = targets(request);
        long bytes = bytes(targets.size());
        boolean isKept = epoch == FIRST_EPOCH
                && !targets.isEmpty()
                && targets.stream().map(FetchTarget::key).allMatch(reader.mayRead())
                && (sessions.size() < slots || freeSlot(reader.user(), nowMs))
                && take(reader.user(), bytes, nowMs);
        var session = new FetchSession(shard, isKept ? unusedId() : FetchSession.NO_ID, byTopicId, nowMs);
        session.update(targets, List.of());
        if (isKept) {
            sessions.put(session.id(), new Kept(session, reader.user(), bytes));
        }
        return new Context(ErrorCode.NONE, session, true);
    }

    int size() {
        return sessions.size();
    }

    private Context resume(Kept kept, FetchRequest request, boolean byTopicId, Reader reader, long nowMs) {
        FetchSession session = kept.session();
        if (session.isByTopicId() != byTopicId) {
            return failed(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        if (!session.advance(request.sessionEpoch(), nowMs)) {
            return failed(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
        }
        List<FetchTarget> targets = targets(request);
        boolean mayRead = true;
        for (FetchTarget target : targets) {
            mayRead &= session.has(target.key()) || reader.mayRead().test(target.key());
        }
        session.update(targets, request.forgottenTopicsData());
        if (session.size() == 0 || !mayRead || !resize(kept, nowMs)) {
            close(kept);
        }
        return new Context(ErrorCode.NONE, session, false);
    }

    private Context failed(ErrorCode error) {
        return new Context(error, new FetchSession(shard, FetchSession.NO_ID, false, 0), true);
    }

    private static long bytes(int partitions) {
        return SESSION_BYTES + (long) PARTITION_BYTES * partitions;
    }

    private boolean resize(Kept kept, long nowMs) {
        long bytes = bytes(kept.session().size());
        if (bytes == kept.bytes()) {
            return true;
        }
        boolean fits = take(kept.user(), bytes - kept.bytes(), nowMs);
        if (fits) {
            sessions.put(kept.session().id(), new Kept(kept.session(), kept.user(), bytes));
        }
        return fits;
    }

    private boolean take(String user, long bytes, long nowMs) {
        if (!budget.hasRoom(user, bytes)) {
            sessions.values().stream()
                    .filter(kept -> isStale(kept, nowMs))
                    .toList()
                    .forEach(this::close);
        }
        return budget.tryTake(user, bytes);
    }

    /// Evicts a session that is stale, or whose user has more sessions than `user` would have.
    private boolean freeSlot(String user, long nowMs) {
        var counts = new HashMap<String, Integer>();
        sessions.values().forEach(kept -> counts.merge(kept.user(), 1, Integer::sum));
        int own = counts.getOrDefault(user, 0);
        Optional<Kept> leaving = sessions.values().stream()
                .filter(kept -> isStale(kept, nowMs) || counts.getOrDefault(kept.user(), 0) > own + 1)
                .min(Comparator.comparingLong(kept -> kept.session().lastUsedMs()));
        leaving.ifPresent(this::close);
        return leaving.isPresent();
    }

    private static boolean isStale(Kept kept, long nowMs) {
        return nowMs - kept.session().lastUsedMs() >= EVICTION_MS;
    }

    private void close(Kept kept) {
        sessions.remove(kept.session().id());
        budget.add(kept.user(), -kept.bytes());
        kept.session().close();
    }

    private int unusedId() {
        int id;
        do {
            id = random.nextInt(1, Integer.MAX_VALUE);
        } while (sessions.containsKey(id));
        return id;
    }

    static List<FetchTarget> targets(FetchRequest request) {
        var targets = new ArrayList<FetchTarget>();
        for (FetchRequest.FetchTopic topic : request.topics()) {
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                targets.add(new FetchTarget(
                        new FetchTarget.Key(topic.topic(), topic.topicId(), partition.partition()),
                        partition.fetchOffset(),
                        partition.partitionMaxBytes(),
                        partition.currentLeaderEpoch(),
                        partition.lastFetchedEpoch(),
                        partition.logStartOffset()));
            }
        }
        return targets;
    }
}
