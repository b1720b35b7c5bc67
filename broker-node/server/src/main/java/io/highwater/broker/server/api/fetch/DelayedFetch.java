package io.highwater.broker.server.api.fetch;

import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Records;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.FetchWaiter;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.PartitionReader;
import io.highwater.broker.server.runtime.partition.ReadOutcome;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// A consumer fetch in progress. If the first read returns too little, the fetch waits on its partitions and rereads
/// those that get new data, until it has enough bytes or times out.
///
/// Thread-safety: owned by the connection's shard; each partition is read on its own shard.
final class DelayedFetch implements FetchWaiter {
    private static final byte READ_COMMITTED = 1;
    private static final long CLIENT_CHECK_MS = 1_000;

    /// Caps the wait: while a connection is not being read, only writing a response detects a disconnect.
    private static final int MAX_WAIT_MS = 30_000;

    /// The first Fetch version that supports fetching from followers (KIP-392).
    private static final short FIRST_FROM_FOLLOWERS = 11;

    private static final ReadOutcome UNREAD = ReadOutcome.failed(ErrorCode.UNKNOWN_SERVER_ERROR);

    private final Node node;
    private final Call call;
    private final FetchSession session;
    private final boolean full;

    /// The partitions read for this request. The session's other partitions are unchanged.
    private final Map<FetchSession.Entry, Target> targets = new LinkedHashMap<>();

    private final int minBytes;
    private final int maxBytes;
    private final boolean committedOnly;
    private final boolean leaderOnly;
    /// Whether the client is a follower, which has already been authorized to read all topics.
    private final boolean isFollower;

    private final RackAwareReplicaSelector racks;
    private final String rack;
    private final long deadlineMs;

    private final CompletableFuture<FetchResponse> response = new CompletableFuture<>();
    /// Whether a read is in progress. Stays set once the response is decided.
    private boolean reading;

    /// Whether the timer has fired. This overrides the deadline, whose clock is separate and may be set back.
    private boolean expired;
    private Shard.@Nullable Timer timer;

    /// A fetched partition and the result of its last read.
    private final class Target {
        final FetchSession.Entry entry;

        /// The partition, or null if this node does not know the topic id.
        final @Nullable TopicPartition partition;

        ReadOutcome outcome = UNREAD;

        /// Whether another read would return the same result, until the partition reports a change.
        boolean isAtRest;

        Target(FetchSession.Entry entry) {
            this.entry = entry;
            this.partition = resolve(entry.target().key());
        }
    }

    /// @param rack the consumer's rack if it should fetch from the closest replica; otherwise empty
    DelayedFetch(
            Node node,
            Call call,
            FetchRequest request,
            FetchSessionCache.Context context,
            RackAwareReplicaSelector racks,
            String rack) {
        this.racks = racks;
        this.rack = rack;
        this.node = node;
        this.call = call;
        this.session = context.session();
        this.full = context.full();
        this.maxBytes = Math.min(
                Math.min(request.maxBytes(), node.fetchMaxBytes()),
                node.quotas().maxFetchBytes(call.client()));
        this.minBytes = Math.min(request.minBytes(), maxBytes);
        this.committedOnly = request.isolationLevel() == READ_COMMITTED;
        this.isFollower = request.replicaId() >= 0;
        this.leaderOnly = call.version() < FIRST_FROM_FOLLOWERS;
        this.deadlineMs = FetchWaitAligner.deadlineMs(
                call.shard().monotonicMs(),
                Math.min(request.maxWaitMs(), MAX_WAIT_MS),
                call.connection().id());
    }

    CompletionStage<FetchResponse> start() {
        session.serve(this, node.metadata().image().security().acls());
        read();
        return response;
    }

    private @Nullable TopicPartition resolve(FetchTarget.Key key) {
        String topic = key.topicId().equals(Uuid.ZERO)
                ? key.topic()
                : call.topicName(node.metadata(), key.topicId()).orElse(null);
        return topic == null ? null : new TopicPartition(topic, key.partition());
    }

    private void read() {
        reading = true;
        var looked = new ArrayList<Target>();
        for (FetchSession.Entry entry : session.takeDue()) {
            looked.add(targets.computeIfAbsent(entry, Target::new));
        }

        boolean mayWait = !expired && call.shard().monotonicMs() < deadlineMs;
        if (looked.isEmpty()) {
            judge(looked, List.of(), mayWait);
            return;
        }
        var budget = new ReadBudget(node.shards(), maxBytes);
        ScatterGather.gatherInTurns(call.shard(), looked, this::owner, target -> readOne(target, budget))
                .whenComplete((outcomes, error) -> {
                    if (error == null) {
                        judge(looked, outcomes, mayWait);
                    } else {
                        targets.keySet().forEach(FetchSession.Entry::readAgain);
                        finish();
                        response.completeExceptionally(error);
                    }
                });
    }

    private Shard owner(Target target) {
        return target.partition == null ? call.shard() : node.shards().of(target.partition);
    }

    /// Reads and parks in one step on the partition's shard, so that no append in between is missed.
    private CompletionStage<ReadOutcome> readOne(Target target, ReadBudget budget) {
        target.isAtRest = false;
        if (target.partition == null) {
            return CompletableFuture.completedFuture(ReadOutcome.failed(ErrorCode.UNKNOWN_TOPIC_ID));
        }
        if (!isFollower && !call.may(READ, TOPIC, target.partition.topic())) {
            return CompletableFuture.completedFuture(ReadOutcome.failed(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        }
        Partition partition = node.partitions().find(target.partition);
        if (partition == null) {
            return CompletableFuture.completedFuture(
                    ReadOutcome.failed(node.metadata().missing(target.partition)));
        }
        FetchTarget wanted = target.entry.target();
        PartitionReader reader = partition.reader();
        ErrorCode refusal = leaderOnly ? reader.checkLeader(wanted.leaderEpoch()) : reader.check(wanted.leaderEpoch());
        if (refusal != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(ReadOutcome.failed(refusal));
        }
        ReadOutcome outcome = reader.read(
                wanted.offset(),
                budget.allowance(partition, wanted.maxBytes()),
                committedOnly,
                wanted.lastFetchedEpoch());
        if (!rack.isEmpty() && outcome.error() == ErrorCode.NONE) {
            OptionalInt nearest = racks.nearest(rack, reader, wanted.offset());
            if (nearest.isPresent()) {
                return CompletableFuture.completedFuture(outcome.elsewhere(nearest.getAsInt()));
            }
        }
        budget.spend(partition, outcome);
        if (outcome.error() == ErrorCode.NONE) {
            target.entry.parkAt(partition);
            // Partitions report neither a follower's truncation nor a closer replica's progress.
            target.isAtRest = partition.isLeader()
                    && rack.isEmpty()
                    && outcome.divergence().isEmpty()
                    && wanted.offset() >= outcome.highWatermark();
        }
        return CompletableFuture.completedFuture(outcome);
    }

    private void judge(List<Target> looked, List<ReadOutcome> outcomes, boolean mayWait) {
        for (int index = 0; index < outcomes.size(); index++) {
            looked.get(index).outcome = outcomes.get(index);
        }
        if (!mayWait || isEnough(outcomes)) {
            answer();
            return;
        }
        reading = false;
        boolean isWoken = expired || session.hasDue();
        for (Target target : looked) {
            if (target.outcome.records().isPresent()) {
                target.outcome.release();
                target.entry.readAgain();
            }
        }
        if (isWoken) {
            read();
        } else if (timer == null) {
            watch();
        }
    }

    /// Expires the fetch at its deadline, or earlier if the client has disconnected.
    private void watch() {
        long restMs = deadlineMs - call.shard().monotonicMs();
        timer = call.shard().schedule(Math.min(restMs, CLIENT_CHECK_MS), () -> {
            if (restMs <= CLIENT_CHECK_MS || call.connection().closed().isDone()) {
                expire();
            } else {
                watch();
            }
        });
    }

    private boolean isEnough(List<ReadOutcome> outcomes) {
        if (session.size() == 0) {
            return true;
        }
        long bytes = 0;
        for (ReadOutcome outcome : outcomes) {
            if (outcome.error() != ErrorCode.NONE
                    || outcome.hasMore()
                    || outcome.divergence().isPresent()
                    || outcome.preferredReplica().isPresent()) {
                return true;
            }
            bytes += outcome.sizeInBytes();
        }
        return bytes >= minBytes;
    }

    private void expire() {
        expired = true;
        wake();
    }

    @Override
    public void wake() {
        if (!reading) {
            read();
        }
    }

    private void finish() {
        if (timer != null) {
            timer.cancel();
        }
        session.answered();
    }

    /// Completes the response. A client over its quota gets only the throttle time, and no records.
    private void answer() {
        if (!node.quotas().areInForce()) {
            response.complete(respond());
            return;
        }
        node.quotas()
                .fetched(call.client(), size())
                .whenComplete((throttleMs, error) -> call.shard().run(() -> {
                    if (error != null || throttleMs == 0) {
                        response.complete(respond());
                    } else {
                        response.complete(throttled(throttleMs));
                    }
                }));
    }

    private FetchResponse throttled(int throttleMs) {
        for (Target target : targets.values()) {
            target.outcome.release();
            target.entry.readAgain();
        }
        finish();
        // Without a session id, a client that requested a new session repeats its full fetch.
        return new FetchResponse()
                .sessionId(full ? FetchSession.NO_ID : session.id())
                .throttleTimeMs(throttleMs);
    }

    /// Returns the bytes of the read results that fit into the response.
    private long size() {
        long bytes = 0;
        for (Target target : targets.values()) {
            bytes += isOver(target.outcome, bytes) ? 0 : target.outcome.sizeInBytes();
        }
        return bytes;
    }

    private FetchResponse respond() {
        var answer = new FetchResponse().sessionId(session.id());
        var served = new ArrayList<FetchSession.Entry>();
        long bytes = 0;
        for (Target target : targets.values()) {
            FetchTarget.Key key = target.entry.target().key();
            ReadOutcome outcome = fitting(target.outcome, bytes);
            bytes += outcome.sizeInBytes();
            if (outcome.sizeInBytes() > 0) {
                served.add(target.entry);
            } else if (!target.isAtRest) {
                target.entry.readAgain();
            }
            FetchResponse.PartitionData data = data(key.partition(), outcome);
            if (target.entry.isNews(data) || full) {
                topicOf(answer.responses(), key).partitions().add(data);
                count(target, outcome);
            } else {
                outcome.release();
            }
        }
        // Queue the served partitions last, so that they cannot starve the others when responses are full.
        served.forEach(FetchSession.Entry::readAgain);
        finish();
        return answer;
    }

    private void count(Target target, ReadOutcome outcome) {
        if (target.partition != null && !isFollower) {
            node.traffic().fetched(target.partition.topic(), outcome.sizeInBytes(), outcome.error() != ErrorCode.NONE);
        }
    }

    /// Defers records beyond `maxBytes` to the next fetch. Each shard has read up to the whole limit.
    private ReadOutcome fitting(ReadOutcome outcome, long bytesBefore) {
        return isOver(outcome, bytesBefore) ? outcome.withoutRecords() : outcome;
    }

    private boolean isOver(ReadOutcome outcome, long bytesBefore) {
        return bytesBefore > 0 && bytesBefore + outcome.sizeInBytes() > maxBytes;
    }

    private FetchResponse.PartitionData data(int partition, ReadOutcome outcome) {
        var data = new FetchResponse.PartitionData()
                .partitionIndex(partition)
                .errorCode(call.code(outcome.error()))
                .highWatermark(outcome.highWatermark())
                .lastStableOffset(outcome.stableOffset())
                .abortedTransactions(aborted(outcome))
                .logStartOffset(outcome.logStartOffset())
                .records(outcome.records().<Records>map(records -> records).orElse(BufferRecords.EMPTY));
        outcome.preferredReplica().ifPresent(data::preferredReadReplica);
        outcome.divergence()
                .ifPresent(divergence -> data.divergingEpoch(new FetchResponse.EpochEndOffset()
                        .epoch(divergence.epoch())
                        .endOffset(divergence.endOffset())));
        return data;
    }

    /// Returns the aborted transactions: null, not empty, for `read_uncommitted` consumers.
    private @Nullable List<FetchResponse.AbortedTransaction> aborted(ReadOutcome outcome) {
        if (!committedOnly && outcome.error() != ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            return null;
        }
        return outcome.aborted().stream()
                .map(transaction -> new FetchResponse.AbortedTransaction()
                        .producerId(transaction.producerId())
                        .firstOffset(transaction.firstOffset()))
                .toList();
    }

    private static FetchResponse.FetchableTopicResponse topicOf(
            List<FetchResponse.FetchableTopicResponse> topics, FetchTarget.Key key) {
        if (!topics.isEmpty()) {
            FetchResponse.FetchableTopicResponse last = topics.getLast();
            if (last.topic().equals(key.topic()) && last.topicId().equals(key.topicId())) {
                return last;
            }
        }
        var topic =
                new FetchResponse.FetchableTopicResponse().topic(key.topic()).topicId(key.topicId());
        topics.add(topic);
        return topic;
    }
}
