package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.core.replication.FollowerFetch;
import io.highwater.broker.core.replication.LeaderAnswer;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.runtime.partition.FollowerRole;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches the partitions of one shard from one leader, one request at a time. A request lists only the partitions
/// whose position has changed; the leader's fetch session holds the rest (KIP-227).
///
/// ```
/// add ──▶ request ──▶ response ──▶ records appended, and flushed if the flush mode requires ──▶ request …
/// ```
///
/// Each request acknowledges the records of the previous response.
///
/// Thread-safety: none; owned by its shard.
final class ReplicaFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);
    private static final short VERSION = 17;
    /// The minimum response timeout, in addition to the fetch's maximum wait. It detects a leader whose machine has
    /// failed, and grows with every failure to allow for a slow network.
    private static final int SHORTEST_TIMEOUT_MS = 2_000;

    private static final int LONGEST_TIMEOUT_MS = 30_000;
    /// The back-off after a leader change, while other nodes may not have received the new metadata yet.
    private static final int EPOCH_PAUSE_MS = 10;

    private final ReplicaFetcherManager owner;
    private final ReplicaFetcherManager.Settings settings;
    private final Shard shard;
    private final int leaderId;
    private final Map<Key, Entry> entries = new HashMap<>();
    /// The partitions that the next request must list.
    private Set<Entry> changed = new LinkedHashSet<>();
    private final List<Key> forgotten = new ArrayList<>();
    /// The leader's address, looked up once per session: it changes only with a restart, which ends the session.
    private Optional<Peer> leader = Optional.empty();

    private int sessionId;
    private int sessionEpoch;
    private State state = State.READY;
    private int unsafeLogs;
    private boolean reachable = true;
    private int timeoutMs = SHORTEST_TIMEOUT_MS;

    private enum State {
        /// No request is in progress; partitions may be added.
        READY,
        /// A request will be sent in this event loop iteration.
        SENDING,
        /// The request is waiting for a flush or is in flight, or its response is being processed.
        BUSY
    }

    /// Has a handwritten `equals`, because a record's generated methods are slow until C2 has compiled them.
    private record Key(Uuid topicId, int partition) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && partition == that.partition && topicId.equals(that.topicId);
        }

        @Override
        public int hashCode() {
            return 31 * topicId.hashCode() + partition;
        }
    }

    private static final class Entry {
        final Key key;
        final Partition partition;

        @Nullable
        FollowerFetch asked;

        /// The log start offset last sent to the leader, where DeleteRecords waits for it to advance.
        long logStartOffset;

        Entry(Partition partition) {
            this.key = new Key(partition.topicId(), partition.id().partition());
            this.partition = partition;
        }
    }

    ReplicaFetcher(ReplicaFetcherManager owner, Shard shard, int leaderId) {
        this.owner = owner;
        this.settings = owner.settings();
        this.shard = shard;
        this.leaderId = leaderId;
    }

    Shard shard() {
        return shard;
    }

    int leaderId() {
        return leaderId;
    }

    // --- partitions

    /// Whether a partition that is added now is fetched immediately.
    boolean isReady() {
        return state != State.BUSY;
    }

    /// Whether the next request is waiting for a flush.
    boolean waitsForDisk() {
        return unsafeLogs > 0;
    }

    void add(Partition partition) {
        var entry = new Entry(partition);
        entries.put(entry.key, entry);
        changed.add(entry);
        if (state == State.READY) {
            // Deferred, because more partitions may be added in this event loop iteration.
            state = State.SENDING;
            shard.execute(this::send);
        }
    }

    void drop(Partition partition) {
        var key = new Key(partition.topicId(), partition.id().partition());
        Entry entry = entries.get(key);
        if (entry != null && entry.partition == partition) {
            entries.remove(key);
            changed.remove(entry);
            forgotten.add(key);
        }
    }

    /// Removes and returns all partitions; a later response is ignored.
    List<Partition> handOver() {
        List<Partition> all =
                entries.values().stream().map(entry -> entry.partition).toList();
        entries.clear();
        changed.clear();
        owner.ended(this);
        return all;
    }

    // --- requests

    private void send() {
        for (Entry entry : List.copyOf(changed)) {
            if (roleOf(entry).isEmpty()) {
                drop(entry.partition);
            }
        }
        if (entries.isEmpty()) {
            state = State.READY;
            owner.ended(this);
            return;
        }
        state = State.BUSY;
        if (sessionEpoch == 0) {
            leader = owner.address(leaderId);
            changed.addAll(entries.values());
        }
        watchUnsafeLogs();
        if (waitsForDisk()) {
            return;
        }
        long brokerEpoch = owner.brokerEpoch();
        if (leader.isEmpty() || brokerEpoch < 0) {
            sendLater(EPOCH_PAUSE_MS);
            return;
        }
        FetchRequest request = request(brokerEpoch);
        long askedNs = shard.nanoTime();
        owner.peers()
                .ask(
                        shard,
                        leader.get(),
                        new PeerRequest<>(
                                ApiKey.FETCH, VERSION, request, FetchResponse::read, settings.waitMs() + timeoutMs))
                .whenComplete((answer, error) -> {
                    if (error == null) {
                        long tookMs = (shard.nanoTime() - askedNs) / 1_000_000;
                        timeoutMs = Math.clamp(4 * tookMs, SHORTEST_TIMEOUT_MS, LONGEST_TIMEOUT_MS);
                        answered(answer);
                    } else {
                        timeoutMs = Math.min(2 * timeoutMs, LONGEST_TIMEOUT_MS);
                        unanswered(error);
                    }
                });
    }

    /// Waits for the logs to be durable, because a request acknowledges all records before its offsets. Unflushed
    /// records may also come from another fetcher or an earlier role, not only from the last response.
    private void watchUnsafeLogs() {
        for (Entry entry : changed) {
            Optional<FollowerRole> following = roleOf(entry);
            if (following.isPresent() && !following.get().isSafe()) {
                unsafeLogs++;
                following.get().whenSafe(this::logIsSafe);
            }
        }
    }

    /// Returns the follower role; empty also if the partition's leader has just changed, and it will be dropped.
    private Optional<FollowerRole> roleOf(Entry entry) {
        return entry.partition.following().filter(following -> following.leaderId() == leaderId);
    }

    private void logIsSafe() {
        unsafeLogs--;
        if (unsafeLogs == 0) {
            send();
        }
    }

    private FetchRequest request(long brokerEpoch) {
        var request = new FetchRequest()
                .replicaState(new FetchRequest.ReplicaState()
                        .replicaId(settings.nodeId())
                        .replicaEpoch(brokerEpoch))
                .maxWaitMs(settings.waitMs())
                .minBytes(1)
                .maxBytes(settings.maxBytes())
                .sessionId(sessionId)
                .sessionEpoch(sessionEpoch);
        if (sessionEpoch != 0) {
            forget(request);
        }
        forgotten.clear();
        for (Entry entry : changed) {
            Optional<FollowerRole> following = roleOf(entry);
            if (following.isPresent()) {
                entry.asked = following.get().next();
                entry.logStartOffset = entry.partition.logStartOffset();
                topicOf(request.topics(), entry.key.topicId())
                        .partitions()
                        .add(wanted(entry.key.partition(), entry.asked, entry.logStartOffset));
            }
        }
        // Replaced, because clearing a set takes time proportional to its largest past size.
        changed = new LinkedHashSet<>();
        return request;
    }

    private void forget(FetchRequest request) {
        for (Key key : forgotten) {
            if (!entries.containsKey(key)) {
                request.forgottenTopicsData()
                        .add(new FetchRequest.ForgottenTopic()
                                .topicId(key.topicId())
                                .partitions(List.of(key.partition())));
            }
        }
    }

    private FetchRequest.FetchPartition wanted(int partition, FollowerFetch fetch, long logStartOffset) {
        return new FetchRequest.FetchPartition()
                .partition(partition)
                .currentLeaderEpoch(fetch.leaderEpoch())
                .fetchOffset(fetch.offset())
                .lastFetchedEpoch(fetch.lastEpoch())
                .logStartOffset(logStartOffset)
                .partitionMaxBytes(settings.partitionMaxBytes());
    }

    private static FetchRequest.FetchTopic topicOf(List<FetchRequest.FetchTopic> topics, Uuid topicId) {
        if (topics.isEmpty() || !topics.getLast().topicId().equals(topicId)) {
            topics.add(new FetchRequest.FetchTopic().topicId(topicId));
        }
        return topics.getLast();
    }

    private void sendLater(int delayMs) {
        shard.schedule(delayMs, this::send);
    }

    // --- responses

    private void unanswered(Throwable error) {
        sessionEpoch = 0;
        boolean isWanted = entries.values().stream()
                .anyMatch(entry -> entry.partition.following().isPresent());
        if (reachable && isWanted) {
            reachable = false;
            LOG.atWarn()
                    .addKeyValue("node", leaderId)
                    .addKeyValue("error", String.valueOf(error.getMessage()))
                    .log("cannot fetch from a leader; trying again until there is another one");
        }
        sendLater(settings.backoffMs());
    }

    private void answered(FetchResponse answer) {
        reachable = true;
        ErrorCode error = ErrorCode.of(answer.errorCode());
        if (error != ErrorCode.NONE) {
            LOG.atDebug()
                    .addKeyValue("node", leaderId)
                    .addKeyValue("error", error)
                    .log("a fetch session has ended");
            boolean isFresh = sessionEpoch == 0;
            sessionEpoch = 0;
            sendLater(isFresh ? settings.backoffMs() : 0);
            return;
        }
        sessionId = answer.sessionId();
        sessionEpoch = sessionEpoch == Integer.MAX_VALUE ? 1 : sessionEpoch + 1;
        for (FetchResponse.FetchableTopicResponse topic : answer.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                Entry entry = entries.get(new Key(topic.topicId(), data.partitionIndex()));
                if (entry != null && entry.asked != null) {
                    take(entry, entry.asked, data);
                }
            }
        }
        owner.answered(this);
        send();
    }

    private void take(Entry entry, FollowerFetch asked, FetchResponse.PartitionData data) {
        Optional<FollowerRole> role = entry.partition.following();
        if (role.isEmpty()) {
            drop(entry.partition);
            return;
        }
        FollowerRole following = role.get();
        ByteBuf records = data.records() instanceof BufferRecords(ByteBuf buffer) ? buffer : Unpooled.EMPTY_BUFFER;
        try {
            ErrorCode error = following.take(asked, answer(data), records);
            long waitMs = error == ErrorCode.NONE ? waitMs(entry.partition, records.readableBytes()) : 0;
            if (waitMs > 0) {
                pause(entry, waitMs);
            } else if (error == ErrorCode.NONE) {
                goOn(entry, following, asked);
            } else {
                pause(entry, error);
            }
        } catch (DirectoryFaultException e) {
            drop(entry.partition);
            entry.partition.fault(e);
        } catch (RuntimeException e) {
            drop(entry.partition);
            LOG.atError()
                    .addKeyValue("partition", entry.partition)
                    .setCause(e)
                    .log("this replica cannot follow its leader; it stops fetching until the leader changes");
            entry.partition
                    .stall()
                    .begin("it waits for another leader, because it cannot follow this one: " + e.getMessage());
        }
    }

    /// Records the bytes that a throttled replica has fetched, and returns the delay before its next fetch.
    private long waitMs(Partition partition, int bytes) {
        if (bytes == 0 || !mustNotHurry(partition)) {
            return 0;
        }
        owner.throttle().copied(bytes, partition.shard().monotonicMs());
        return owner.throttle().waitMs(partition.shard().monotonicMs());
    }

    private boolean mustNotHurry(Partition partition) {
        return partition.throttling().isThrottled(settings.nodeId()) && !owner.isInSync(partition);
    }

    private void goOn(Entry entry, FollowerRole following, FollowerFetch asked) {
        if (!following.next().equals(asked) || entry.partition.logStartOffset() != entry.logStartOffset) {
            changed.add(entry);
        }
    }

    /// Drops the partition after an error, and fetches it again after a back-off.
    private void pause(Entry entry, ErrorCode error) {
        LOG.atDebug()
                .addKeyValue("partition", entry.partition)
                .addKeyValue("error", error)
                .log("the leader has no records for this replica");
        boolean isAboutEpochs = error == ErrorCode.UNKNOWN_LEADER_EPOCH
                || error == ErrorCode.FENCED_LEADER_EPOCH
                || error == ErrorCode.NOT_LEADER_OR_FOLLOWER
                || error == ErrorCode.UNKNOWN_TOPIC_ID
                || error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        pause(entry, isAboutEpochs ? EPOCH_PAUSE_MS : settings.backoffMs());
    }

    private void pause(Entry entry, long delayMs) {
        drop(entry.partition);
        comeBack(entry.partition, entry.partition.leaderEpoch(), delayMs);
    }

    private void comeBack(Partition partition, int leaderEpoch, long delayMs) {
        shard.schedule(delayMs, () -> {
            if (partition.leaderEpoch() != leaderEpoch) {
                // The role change has already assigned the partition to a fetcher.
                return;
            }
            // The throttle caps each delay, so the fetched bytes may require several.
            long moreMs = partition.following().isPresent() && mustNotHurry(partition)
                    ? owner.throttle().waitMs(partition.shard().monotonicMs())
                    : 0;
            if (moreMs > 0) {
                comeBack(partition, leaderEpoch, moreMs);
            } else {
                owner.assign(partition);
            }
        });
    }

    private static LeaderAnswer answer(FetchResponse.PartitionData data) {
        ErrorCode error = ErrorCode.of(data.errorCode());
        if (error != ErrorCode.NONE) {
            return new LeaderAnswer.Refused(error, data.logStartOffset());
        }
        FetchResponse.EpochEndOffset diverging = data.divergingEpoch();
        return diverging.endOffset() >= 0
                ? new LeaderAnswer.Diverging(diverging.epoch(), diverging.endOffset())
                : new LeaderAnswer.Records(data.highWatermark(), data.logStartOffset());
    }
}
