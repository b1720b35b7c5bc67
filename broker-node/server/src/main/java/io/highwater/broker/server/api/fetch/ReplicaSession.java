package io.highwater.broker.server.api.fetch;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Records;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Linger;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.PartitionReader;
import io.highwater.broker.server.runtime.partition.ReadOutcome;
import io.highwater.broker.server.runtime.partition.ReplicaWatch;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A follower's fetch session: its partitions and the state last sent to it. Only partitions that report a change are
/// read, so the cost of a fetch depends on the new data, not on the number of partitions.
///
/// A fetch that finds no records waits for an append. All appends of one event loop iteration share a response, and a
/// follower that is still processing the last response is not notified. Under load, the response also waits for the
/// producers' remaining requests: see [Linger] and [ReplicaFetchTimer]. A new high watermark, and records that no
/// request waits for, are sent with the next response.
///
/// Thread-safety: owned by the connection's shard; partitions report changes from their own shards. Source: KIP-227
/// (sessions), KIP-903 (broker epochs).
final class ReplicaSession {
    private static final long UNTOLD = -1;
    private final Node node;
    private final Shard shard;
    private final Alarm alarm;
    private final Linger linger = new Linger();
    private final ReplicationThrottle throttle;
    private final SmallFetchThrottle smallFetches;
    private final int id;
    private final int replica;
    private final int newsWaitMs;
    private final Map<FetchTarget.Key, Followed> followed = new HashMap<>();
    /// The partitions to read for the next response.
    private final Set<Followed> due = new LinkedHashSet<>();
    private final Queue<Followed> reported = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean wakeIsOnItsWay = new AtomicBoolean();
    private volatile boolean urgent;
    private volatile boolean parked;
    private int nextEpoch = 1;
    private long brokerEpoch;
    private long lastUsedNs;
    private @Nullable Fetch current;
    /// The round trip of the last response, until the follower's next fetch arrives.
    private Linger.@Nullable Trip trip;

    /// The fetch request in progress.
    private static final class Fetch {
        final Call call;
        final boolean full;
        final int maxBytes;
        final CompletableFuture<FetchResponse> response = new CompletableFuture<>();
        final ReplicaFetchTimer time;

        Fetch(Call call, FetchRequest request, boolean full, ReplicaFetchTimer time) {
            this.time = time;
            this.call = call;
            this.full = full;
            this.maxBytes = request.maxBytes();
        }
    }

    ReplicaSession(
            Node node,
            Shard shard,
            FetchHandler.Settings settings,
            SmallFetchThrottle smallFetches,
            int id,
            int replica) {
        this.smallFetches = smallFetches;
        this.throttle = settings.throttle();
        this.newsWaitMs = settings.toNearest() ? ReplicaFetchTimer.NEWS_FOR_READERS_MS : ReplicaFetchTimer.NEWS_MS;
        this.node = node;
        this.shard = shard;
        this.alarm = new Alarm(shard, this::readAgain);
        this.id = id;
        this.replica = replica;
    }

    int replica() {
        return replica;
    }

    /// Returns the number of partitions that the session would have after adding `targets`.
    int sizeWith(List<FetchTarget> targets) {
        int size = followed.size();
        for (FetchTarget target : targets) {
            size += followed.containsKey(target.key()) ? 0 : 1;
        }
        return size;
    }

    /// Whether the follower has not fetched again since the session's first response.
    boolean isUnused() {
        return current == null && nextEpoch == 1;
    }

    boolean isIdleFor(long ns) {
        return current == null && shard.nanoTime() - lastUsedNs > ns;
    }

    /// A partition and the follower's position in it.
    private final class Followed implements ReplicaWatch {
        final FetchTarget.Key key;
        /// The partition, or null while this node does not know the topic id.
        @Nullable
        TopicPartition partition;

        /// The partition instance that this entry watches. Accessed only on the partition's shard.
        @Nullable
        Partition watched;

        final AtomicBoolean isReported = new AtomicBoolean();
        FetchTarget target;
        boolean isNew;
        long highWatermark = UNTOLD;
        long logStartOffset = UNTOLD;
        /// Whether records may have been withheld because of the replication throttle or the size limit.
        boolean isWithheld;
        boolean isThrottled;
        /// Whether the records that were read are subject to the [SmallFetchThrottle].
        boolean trickles;
        /// Whether a request is waiting for the records that were read.
        boolean isAwaited;

        Followed(FetchTarget target) {
            this.key = target.key();
            this.target = target;
        }

        void asked(FetchTarget newTarget) {
            target = newTarget;
            isNew = true;
            if (partition == null) {
                partition = node.metadata()
                        .topicName(key.topicId())
                        .map(name -> new TopicPartition(name, key.partition()))
                        .orElse(null);
            }
        }

        @Override
        public void urgent() {
            appended(0);
        }

        @Override
        public void appended(int bytes) {
            news();
            urgent = true;
            if (linger.appended(bytes) && parked && wakeIsOnItsWay.compareAndSet(false, true)) {
                shard.execute(ReplicaSession.this::wake);
            }
        }

        @Override
        public void news() {
            if (isReported.compareAndSet(false, true)) {
                reported.add(this);
            }
        }
    }

    // --- requests

    /// @param full whether this request opened the session, so that the response lists every partition
    CompletionStage<FetchResponse> fetch(Call call, FetchRequest request, List<FetchTarget> targets, boolean full) {
        if (!full && (current != null || request.sessionEpoch() != nextEpoch)) {
            return CompletableFuture.completedFuture(
                    new FetchResponse().errorCode(call.code(ErrorCode.INVALID_FETCH_SESSION_EPOCH)));
        }
        nextEpoch = full || nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        lastUsedNs = shard.nanoTime();
        if (brokerEpoch != request.replicaState().replicaEpoch()) {
            brokerEpoch = request.replicaState().replicaEpoch();
            followed.values().forEach(this::acknowledgeAgain);
        }
        for (FetchTarget target : targets) {
            Followed entry = followed.computeIfAbsent(target.key(), _ -> new Followed(target));
            entry.asked(target);
            due.add(entry);
        }
        for (FetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions()
                    .forEach(partition -> forget(new FetchTarget.Key(topic.topic(), topic.topicId(), partition)));
        }
        var time = ReplicaFetchTimer.of(
                shard.monotonicMs(), request.maxWaitMs(), !request.topics().isEmpty(), newsWaitMs);
        var fetch = new Fetch(call, request, full, time);
        current = fetch;
        if (trip != null) {
            linger.returned(trip, shard.monotonicMs());
            trip = null;
        }

        read(fetch);
        return fetch.response;
    }

    /// Reapplies the follower's position after it has re-registered. It is in sync only under its new broker epoch,
    /// and does not resend its offsets for unchanged partitions.
    private void acknowledgeAgain(Followed entry) {
        entry.isNew = true;
        due.add(entry);
    }

    private void forget(FetchTarget.Key key) {
        Followed entry = followed.remove(key);
        if (entry != null) {
            due.remove(entry);
            unwatch(entry);
        }
    }

    private void unwatch(Followed entry) {
        TopicPartition id = entry.partition;
        if (id != null) {
            node.shards().of(id).run(() -> {
                Partition partition = node.partitions().find(id);
                if (partition != null) {
                    partition.fetches().unwatch(entry);
                }
            });
        }
    }

    /// Ends the session, for example when the follower has replaced or abandoned it.
    void end() {
        followed.values().forEach(this::unwatch);
        followed.clear();
        due.clear();
    }

    // --- reading

    private void read(Fetch fetch) {
        parked = false;
        urgent = false;
        for (Followed entry = reported.poll(); entry != null; entry = reported.poll()) {
            if (followed.get(entry.key) == entry) {
                due.add(entry);
            }
        }
        List<Followed> looked = new ArrayList<>(due);
        var budget = new ReadBudget(node.shards(), fetch.maxBytes);
        ScatterGather.gatherInTurns(shard, looked, this::owner, entry -> readOne(entry, budget))
                .whenComplete((outcomes, error) -> {
                    if (error == null) {
                        judge(fetch, looked, outcomes);
                    } else {
                        finish();
                        fetch.response.completeExceptionally(error);
                    }
                });
    }

    private Shard owner(Followed entry) {
        return entry.partition == null ? shard : node.shards().of(entry.partition);
    }

    /// Reads one partition. Runs on the partition's shard.
    private CompletionStage<ReadOutcome> readOne(Followed entry, ReadBudget budget) {
        // Reset before reading, so that any later append is reported again.
        entry.isReported.set(false);
        entry.trickles = false;
        if (entry.partition == null) {
            return CompletableFuture.completedFuture(ReadOutcome.failed(ErrorCode.UNKNOWN_TOPIC_ID));
        }
        Partition partition = node.partitions().find(entry.partition);
        if (partition == null) {
            return CompletableFuture.completedFuture(
                    ReadOutcome.failed(node.metadata().missing(entry.partition)));
        }
        FetchTarget target = entry.target;
        var fetch = new PartitionReader.ReplicaFetch(
                replica,
                brokerEpoch,
                target.leaderEpoch(),
                target.offset(),
                target.lastFetchedEpoch(),
                target.logStartOffset());
        int maxBytes = budget.allowance(partition, target.maxBytes());
        // A partition that was moved to another log directory keeps its epoch, but loses its follower state.
        entry.isNew |= !partition.equals(entry.watched);
        ReadOutcome outcome = partition.reader().read(fetch, maxBytes, entry.isNew);
        entry.isAwaited = partition.fetches().isAwaitedFrom(target.offset());
        entry.isThrottled = partition.throttling().isThrottledFor(replica);
        entry.isWithheld = maxBytes == PartitionReader.NO_RECORDS
                || (entry.isThrottled
                        && outcome.sizeInBytes() > 0
                        && throttle.waitMs(partition.shard().monotonicMs()) > 0);
        if (!entry.isWithheld) {
            budget.spend(partition, outcome);
        }
        entry.trickles = !entry.isWithheld
                && outcome.sizeInBytes() > 0
                && SmallFetchThrottle.applies(partition, replica, maxBytes);
        if (entry.isNew && outcome.error() == ErrorCode.NONE) {
            partition.fetches().watch(entry);
            entry.watched = partition;
        }
        return CompletableFuture.completedFuture(entry.isWithheld ? outcome.withoutRecords() : outcome);
    }

    private void judge(Fetch fetch, List<Followed> looked, List<ReadOutcome> outcomes) {
        long nowMs = shard.monotonicMs();
        var finding = followed.isEmpty() ? ReplicaFetchTimer.Finding.URGENT : ReplicaFetchTimer.Finding.NOTHING;
        boolean isWithheld = false;
        for (int index = 0; index < outcomes.size(); index++) {
            Followed entry = looked.get(index);
            entry.isNew = false;
            isWithheld |= entry.isWithheld;
            finding = finding.or(finding(entry, outcomes.get(index)));
        }
        boolean lingers = linger.holds(nowMs);
        long dueMs = fetch.time.dueMs(
                finding,
                lingers ? linger.untilMs() : nowMs,
                isWithheld ? nowMs + throttle.waitMs(nowMs) : ReplicaFetchTimer.NEVER,
                nowMs);
        if (dueMs == nowMs) {
            answer(fetch, looked, outcomes);
            return;
        }
        putBack(fetch, looked, outcomes);
        alarm.ringBy(dueMs);
        parked = true;
        // An append between the read and parking has not triggered a wake-up.
        if (lingers ? !linger.holds(nowMs) : urgent) {
            read(fetch);
        }
    }

    private void putBack(Fetch fetch, List<Followed> looked, List<ReadOutcome> outcomes) {
        for (int index = 0; index < outcomes.size(); index++) {
            Followed entry = looked.get(index);
            if (!entry.isWithheld && !fetch.full && !isNews(entry, outcomes.get(index))) {
                due.remove(entry);
            }
            outcomes.get(index).release();
        }
    }

    private static ReplicaFetchTimer.Finding finding(Followed entry, ReadOutcome outcome) {
        if (hasFailed(outcome) || (entry.isAwaited && outcome.sizeInBytes() > 0) || hasDeleted(entry, outcome)) {
            return ReplicaFetchTimer.Finding.URGENT;
        }
        return isNews(entry, outcome) ? ReplicaFetchTimer.Finding.NEWS : ReplicaFetchTimer.Finding.NOTHING;
    }

    private static boolean hasFailed(ReadOutcome outcome) {
        return outcome.error() != ErrorCode.NONE || outcome.divergence().isPresent();
    }

    private static boolean hasDeleted(Followed entry, ReadOutcome outcome) {
        return entry.logStartOffset != UNTOLD && entry.logStartOffset < outcome.logStartOffset();
    }

    private static boolean isNews(Followed entry, ReadOutcome outcome) {
        return hasFailed(outcome)
                || outcome.sizeInBytes() > 0
                || entry.highWatermark != outcome.highWatermark()
                || entry.logStartOffset != outcome.logStartOffset();
    }

    private void wake() {
        wakeIsOnItsWay.set(false);
        readAgain();
    }

    private void readAgain() {
        if (parked && current != null) {
            read(current);
        }
    }

    private void finish() {
        parked = false;
        current = null;
        lastUsedNs = shard.nanoTime();
    }

    // --- responses

    private void answer(Fetch fetch, List<Followed> looked, List<ReadOutcome> outcomes) {
        finish();
        FetchResponse response = respond(fetch, looked, outcomes);
        for (Followed entry : looked) {
            if (entry.trickles) {
                smallFetches.pass(() -> fetch.response.complete(response));
                return;
            }
        }
        fetch.response.complete(response);
    }

    private FetchResponse respond(Fetch fetch, List<Followed> looked, List<ReadOutcome> outcomes) {
        var topics = new ArrayList<FetchResponse.FetchableTopicResponse>();
        long bytes = 0;
        boolean isCut = false;
        for (int index = 0; index < outcomes.size(); index++) {
            Followed entry = looked.get(index);
            ReadOutcome outcome = outcomes.get(index);
            boolean fits = bytes == 0 || bytes + outcome.sizeInBytes() <= fetch.maxBytes;
            isCut |= !fits || outcome.hasMore() || outcome.sizeInBytes() >= entry.target.maxBytes();
            if (entry.isThrottled && fits) {
                throttle.copied(outcome.sizeInBytes(), shard.monotonicMs());
            }
            if (fits && !entry.isWithheld) {
                // The response carries the partition's current state, with or without records.
                due.remove(entry);
            }
            if (!fits) {
                outcome = outcome.withoutRecords();
            }
            bytes += outcome.sizeInBytes();
            if (fetch.full || isNews(entry, outcome)) {
                topicOf(topics, entry.key).partitions().add(data(fetch.call, entry, outcome));
            } else {
                outcome.release();
            }
        }
        // Producers are waiting for the records that did not fit, so the next response must not linger.
        trip = linger.departed(isCut || bytes >= fetch.maxBytes ? 0 : bytes, shard.monotonicMs());
        return new FetchResponse().sessionId(id).responses(topics);
    }

    private static FetchResponse.PartitionData data(Call call, Followed entry, ReadOutcome outcome) {
        entry.highWatermark = outcome.highWatermark();
        entry.logStartOffset = outcome.logStartOffset();
        var data = new FetchResponse.PartitionData()
                .partitionIndex(entry.key.partition())
                .errorCode(call.code(outcome.error()))
                .highWatermark(outcome.highWatermark())
                .lastStableOffset(outcome.stableOffset())
                .logStartOffset(outcome.logStartOffset())
                .abortedTransactions(null)
                .records(outcome.records().<Records>map(records -> records).orElse(BufferRecords.EMPTY));
        outcome.divergence()
                .ifPresent(divergence -> data.divergingEpoch(new FetchResponse.EpochEndOffset()
                        .epoch(divergence.epoch())
                        .endOffset(divergence.endOffset())));
        return data;
    }

    private static FetchResponse.FetchableTopicResponse topicOf(
            List<FetchResponse.FetchableTopicResponse> topics, FetchTarget.Key key) {
        if (topics.isEmpty() || !topics.getLast().topicId().equals(key.topicId())) {
            topics.add(new FetchResponse.FetchableTopicResponse().topicId(key.topicId()));
        }
        return topics.getLast();
    }
}
