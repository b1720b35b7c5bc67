package io.highwater.broker.core.replication;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The leader's logic for one partition: tracks each replica's log end offset, advances the high watermark, and
/// proposes ISR changes.
///
/// A producer with acks=all waits until the high watermark has passed the end of its batch, and with acks=1 until the
/// leader's log is durable that far; with acks=0 it does not wait. While the ISR is smaller than `min.insync.replicas`,
/// writes with acks=all are rejected and the high watermark does not advance.
///
/// Sections: events, ISR, high watermark, produce responses, accessors.
///
/// Thread-safety: none; owned by the partition's shard. Source: KIP-101 (leader epoch), KIP-320 (fencing), KIP-497
/// (proposals), KIP-903 (broker epochs), KIP-966 (strict minimum of in-sync replicas).
public final class PartitionLeader {
    private static final short ALL_REPLICAS = -1;
    private static final short NO_REPLICA = 0;
    /// The back-off after a rejected ISR change, while the controller's newer state propagates to this node.
    private static final long PAUSE_MS = 50;

    private final int self;
    private final long epochStart;
    private final long maxLagMs;
    private final Map<Integer, FollowerProgress> followers = new HashMap<>();
    private int minInSync;
    private Map<Integer, Long> brokers;
    private InSyncReplicas inSync;
    /// Followers that are about to join the ISR. The high watermark waits for them, because under load they would
    /// otherwise never reach it.
    private Set<Integer> joining = Set.of();
    private long pausedUntilMs;
    private long durable;
    private long logEnd;
    private long highWatermark;

    /// The initial state of a leader.
    ///
    /// @param self the leader's node id
    /// @param state the partition state from the controller, with the leader in the ISR
    /// @param brokers the epochs of the brokers that may be in the ISR, by id; see [ReplicationEvent.Brokers]
    /// @param minInSync the topic's `min.insync.replicas`
    /// @param maxLagMs `replica.lag.time.max.ms`: a replica that lags for longer is out of sync
    /// @param highWatermark the last known high watermark
    /// @param durable the offset up to which the leader's log is as durable as its flush mode requires
    /// @param logEnd the leader's log end offset
    public record Start(
            int self,
            PartitionState state,
            Map<Integer, Long> brokers,
            int minInSync,
            long maxLagMs,
            long highWatermark,
            long durable,
            long logEnd) {
        public Start {
            brokers = Map.copyOf(brokers);
            if (!state.inSync().contains(self)) {
                throw new InvariantViolation("node %s leads in epoch %s but is not in sync: %s"
                        .formatted(self, state.leaderEpoch(), state.inSync()));
            }
            if (highWatermark > logEnd) {
                throw new InvariantViolation(
                        "high watermark %s exceeds the log end offset %s".formatted(highWatermark, logEnd));
            }
        }
    }

    public PartitionLeader(Start start, long nowMs) {
        this.self = start.self();
        this.brokers = start.brokers();
        this.minInSync = start.minInSync();
        this.maxLagMs = start.maxLagMs();
        this.highWatermark = start.highWatermark();
        this.durable = start.durable();
        this.logEnd = start.logEnd();
        this.epochStart = start.logEnd();
        this.inSync = new InSyncReplicas.Settled(start.state());
        trackFollowers(nowMs);
        advance();
    }

    /// Raises the high watermark, and the log end if needed, to an offset that the object store shows is committed.
    public List<ReplicationEffect> committed(long offset, long nowMs) {
        if (offset <= highWatermark) {
            return List.of();
        }
        onAppended(Math.max(logEnd, offset), nowMs);
        durable = Math.max(durable, offset);
        highWatermark = offset;
        return List.of(new ReplicationEffect.HighWatermark(offset));
    }

    // --- events

    /// Handles one event, and returns the effects that the shard must execute in order.
    public List<ReplicationEffect> on(ReplicationEvent event) {
        return switch (event) {
            case ReplicationEvent.Appended(long nextOffset, long nowMs) -> onAppended(nextOffset, nowMs);
            case ReplicationEvent.Durable(long nextOffset) -> onDurable(nextOffset);
            case ReplicationEvent.Fetched fetched -> onFetched(fetched);
            case ReplicationEvent.Decided(PartitionState state, long nowMs) -> onDecided(state, nowMs);
            case ReplicationEvent.Refused refused -> onRefused(refused);
            case ReplicationEvent.Brokers(Map<Integer, Long> epochs, long nowMs) -> onBrokers(epochs, nowMs);
            case ReplicationEvent.Tick(long nowMs) -> onTick(nowMs);
        };
    }

    private List<ReplicationEffect> onAppended(long nextOffset, long nowMs) {
        if (nextOffset < logEnd) {
            throw new InvariantViolation("the leader's log shrank from %s to %s".formatted(logEnd, nextOffset));
        }
        if (!followers.isEmpty()) {
            followers.values().forEach(follower -> follower.leaderAppends(logEnd, nowMs));
        }
        logEnd = nextOffset;
        return List.of();
    }

    private List<ReplicationEffect> onDurable(long nextOffset) {
        if (nextOffset > logEnd) {
            throw new InvariantViolation(
                    "records up to %s are durable but the log ends at %s".formatted(nextOffset, logEnd));
        }
        // Flushes may complete out of order, and the durable offset must not decrease.
        durable = Math.max(durable, nextOffset);
        return advance();
    }

    private List<ReplicationEffect> onFetched(ReplicationEvent.Fetched fetched) {
        FollowerProgress follower = followers.get(fetched.replica());
        ErrorCode error = check(fetched, follower);
        if (error != ErrorCode.NONE || follower == null) {
            return List.of(new ReplicationEffect.Reject(fetched.replica(), error));
        }
        follower.fetched(fetched.offset(), fetched.brokerEpoch(), logEnd, fetched.nowMs());
        if (inSync.decided().inSync().size() == followers.size() + 1) {
            return advance();
        }
        return reconsider(fetched.nowMs());
    }

    private ErrorCode check(ReplicationEvent.Fetched fetched, @Nullable FollowerProgress follower) {
        if (fetched.leaderEpoch() < leaderEpoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        // An unknown follower has a newer replica assignment than this node.
        if (fetched.leaderEpoch() > leaderEpoch() || follower == null) {
            return ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
        // The fetch is from an earlier process of the follower, whose log may have been different.
        if (fetched.brokerEpoch() < follower.brokerEpoch()) {
            return ErrorCode.STALE_BROKER_EPOCH;
        }
        return fetched.offset() > logEnd ? ErrorCode.OFFSET_OUT_OF_RANGE : ErrorCode.NONE;
    }

    private List<ReplicationEffect> onDecided(PartitionState state, long nowMs) {
        if (state.leaderEpoch() != leaderEpoch() || state.partitionEpoch() <= state().partitionEpoch()) {
            return List.of(); // The state belongs to another leader epoch, or is not new.
        }
        if (!state.inSync().contains(self)) {
            throw new InvariantViolation("node %s leads in epoch %s but was taken out of the in-sync replicas"
                    .formatted(self, leaderEpoch()));
        }
        inSync = new InSyncReplicas.Settled(state);
        pausedUntilMs = nowMs;
        trackFollowers(nowMs);
        return reconsider(nowMs);
    }

    private List<ReplicationEffect> onRefused(ReplicationEvent.Refused refused) {
        PartitionState decided = inSync.decided();
        if (refused.partitionEpoch() != decided.partitionEpoch()) {
            return List.of();
        }
        if (inSync instanceof InSyncReplicas.Proposed change) {
            // Withdraw at once: until that is decided, producers wait for a replica that may be down.
            inSync = new InSyncReplicas.Withdrawn(decided, change.proposed());
            pausedUntilMs = refused.nowMs() + maxLagMs;
            return List.of(proposal(decided.inSync()));
        }
        pausedUntilMs = refused.nowMs() + PAUSE_MS;
        return List.of();
    }

    private List<ReplicationEffect> onBrokers(Map<Integer, Long> epochs, long nowMs) {
        brokers = epochs;
        return reconsider(nowMs);
    }

    private List<ReplicationEffect> onTick(long nowMs) {
        if (followers.isEmpty()) {
            return List.of();
        }
        return reconsider(nowMs);
    }

    // --- ISR

    private void trackFollowers(long nowMs) {
        PartitionState state = inSync.decided();
        followers.keySet().retainAll(state.replicas());
        for (int replica : state.replicas()) {
            if (replica != self) {
                // An in-sync replica gets the full maximum lag for its first fetch from a new leader.
                followers.computeIfAbsent(
                        replica,
                        _ -> new FollowerProgress(state.inSync().contains(replica) ? nowMs : nowMs - maxLagMs - 1));
            }
        }
    }

    /// Re-evaluates the joining followers, the high watermark and the ISR, which depend on time and live brokers.
    private List<ReplicationEffect> reconsider(long nowMs) {
        joining = joining(nowMs);
        List<ReplicationEffect> moved = advance();
        Optional<ReplicationEffect> proposal = nowMs < pausedUntilMs ? Optional.empty() : propose(nowMs);
        if (proposal.isEmpty()) {
            return moved;
        }
        var effects = new ArrayList<>(moved);
        effects.add(proposal.get());
        return effects;
    }

    private Set<Integer> joining(long nowMs) {
        Set<Integer> found = Set.of();
        for (Map.Entry<Integer, FollowerProgress> entry : followers.entrySet()) {
            int replica = entry.getKey();
            FollowerProgress follower = entry.getValue();
            if (!inSync.decided().inSync().contains(replica)
                    && isSameProcess(replica, follower)
                    && follower.isInTime(logEnd, nowMs, maxLagMs)) {
                found = found.isEmpty() ? new HashSet<>() : found;
                found.add(replica);
            }
        }
        return found;
    }

    /// Whether the follower fetched with its current broker epoch, without which the controller would reject it.
    private boolean isSameProcess(int replica, FollowerProgress follower) {
        Long epoch = brokers.get(replica);
        return epoch != null && epoch == follower.brokerEpoch();
    }

    private Optional<ReplicationEffect> propose(long nowMs) {
        return switch (inSync) {
            case InSyncReplicas.Proposed _ -> Optional.empty();
            case InSyncReplicas.Withdrawn withdrawn -> {
                // Resend the withdrawal; a rejection has shortened the back-off.
                pausedUntilMs = nowMs + maxLagMs;
                yield Optional.of(proposal(withdrawn.decided().inSync()));
            }
            case InSyncReplicas.Settled(PartitionState decided) -> {
                Set<Integer> wanted = wanted(decided, nowMs);
                if (wanted.equals(decided.inSync())) {
                    yield Optional.empty();
                }
                inSync = new InSyncReplicas.Proposed(decided, wanted);
                yield Optional.of(proposal(wanted));
            }
        };
    }

    private Set<Integer> wanted(PartitionState decided, long nowMs) {
        Set<Integer> wanted = new HashSet<>(decided.inSync());
        wanted.removeIf(replica -> replica != self && !progress(replica).isInTime(logEnd, nowMs, maxLagMs));
        for (int replica : joining) {
            long reached = progress(replica).nextOffset();
            if (reached >= highWatermark && reached >= epochStart) {
                wanted.add(replica);
            }
        }
        return Set.copyOf(wanted);
    }

    private ReplicationEffect proposal(Set<Integer> replicas) {
        var epochs = new HashMap<Integer, Long>();
        for (int replica : replicas) {
            epochs.put(
                    replica,
                    replica == self
                            ? brokers.getOrDefault(self, -1L)
                            : progress(replica).brokerEpoch());
        }
        return new ReplicationEffect.Propose(leaderEpoch(), inSync.decided().partitionEpoch(), epochs);
    }

    private FollowerProgress progress(int replica) {
        FollowerProgress follower = followers.get(replica);
        if (follower == null) {
            throw new InvariantViolation("replica %s is in sync but not assigned".formatted(replica));
        }
        return follower;
    }

    // --- high watermark

    /// Advances the high watermark to the lowest end offset of the counted replicas. It never decreases.
    private List<ReplicationEffect> advance() {
        if (isUnderMinInSync()) {
            return List.of();
        }
        long slowest = durable;
        if (!followers.isEmpty()) {
            slowest = slowest(slowest, inSync.counted());
            slowest = slowest(slowest, joining);
        }
        if (slowest <= highWatermark) {
            return List.of();
        }
        highWatermark = slowest;
        return List.of(new ReplicationEffect.HighWatermark(highWatermark));
    }

    private long slowest(long own, Set<Integer> replicas) {
        long slowest = own;
        for (int replica : replicas) {
            if (replica != self) {
                slowest = Math.min(slowest, progress(replica).nextOffset());
            }
        }
        return slowest;
    }

    /// Returns the offset before which all records are on all in-sync replicas and visible to consumers.
    public long highWatermark() {
        return highWatermark;
    }

    /// Whether the high watermark has reached this epoch's start offset. Until then, an earlier leader may have
    /// exposed a higher one to consumers (KIP-207).
    public boolean hasReachedItsEpoch() {
        return highWatermark >= epochStart;
    }

    // --- produce responses

    /// Applies a new `min.insync.replicas`.
    public List<ReplicationEffect> reconfigure(int newMinInSync) {
        minInSync = newMinInSync;
        return advance();
    }

    /// Whether the ISR is smaller than `min.insync.replicas`, which is capped at the number of replicas.
    public boolean isUnderMinInSync() {
        return inSync.decided().inSync().size() < Math.min(minInSync, followers.size() + 1);
    }

    /// Whether the loss of one more in-sync replica would stop writes with acks=all.
    public boolean isAtMinInSync() {
        return inSync.decided().inSync().size() == Math.min(minInSync, followers.size() + 1);
    }

    /// Checks whether a batch may be appended.
    ///
    /// @param acks the producer's `acks`: -1 for all in-sync replicas, 1 for the leader, 0 for none
    public ErrorCode checkProduce(short acks) {
        return acks == ALL_REPLICAS && isUnderMinInSync() ? ErrorCode.NOT_ENOUGH_REPLICAS : ErrorCode.NONE;
    }

    /// Returns the result for a batch that ends before `nextOffset`, or empty while the producer must wait. Called
    /// after the append and after every effect.
    public Optional<ErrorCode> outcome(short acks, long nextOffset) {
        return switch (acks) {
            case NO_REPLICA -> Optional.of(ErrorCode.NONE);
            case ALL_REPLICAS -> {
                if (highWatermark >= nextOffset) {
                    yield Optional.of(ErrorCode.NONE);
                }
                yield isUnderMinInSync() ? Optional.of(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND) : Optional.empty();
            }
            default -> durable >= nextOffset ? Optional.of(ErrorCode.NONE) : Optional.empty();
        };
    }

    // --- accessors

    /// Returns the offset up to which the leader's log is durable.
    public long durableOffset() {
        return durable;
    }

    /// Returns the leader's node id.
    public int self() {
        return self;
    }

    public int leaderEpoch() {
        return inSync.decided().leaderEpoch();
    }

    /// Returns the latest partition state from the controller.
    public PartitionState state() {
        return inSync.decided();
    }

    public boolean hasFollowers() {
        return !followers.isEmpty();
    }

    /// Returns the followers that have all records before `offset`, the most advanced first. Fenced brokers are
    /// excluded (KAFKA-15390).
    public List<Integer> followersWith(long offset) {
        return followers.entrySet().stream()
                .filter(follower -> follower.getValue().nextOffset() >= offset)
                .filter(follower -> isSameProcess(follower.getKey(), follower.getValue()))
                .sorted(Comparator.comparingLong(
                        follower -> -follower.getValue().nextOffset()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns each follower's lag in offsets, by node id. Before its first fetch, that is the log end offset.
    public Map<Integer, Long> lags() {
        var lags = new HashMap<Integer, Long>();
        followers.forEach((replica, follower) -> lags.put(replica, logEnd - Math.max(0, follower.nextOffset())));
        return lags;
    }
}
