package io.highwater.broker.core.raft;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// The leader's view of the other replicas in one epoch: their log end offsets and last fetch times.
public final class LeaderState {
    /// How long an observer is tracked after its last fetch.
    private static final long OBSERVER_MEMORY_MS = 300_000;

    /// The maximum number of tracked replicas. Further observers are served, but not tracked.
    private static final int MAX_REPLICAS = 1_000;

    private final int self;
    private final int epoch;
    private final long startOffset;
    private final RaftSettings settings;
    private final Map<Integer, ReplicaProgress> progress = new HashMap<>();
    /// The time of each voter's last fetch with the directory id that is in the voter set, by node id.
    private final Map<Integer, Long> voterHeardMs = new HashMap<>();

    private final long startMs;
    private VoterSet voters;
    private long quorumDeadlineMs;
    private long announceAtMs;
    /// The longest recent gap between two fetches of a replica.
    private long slowestMs;

    /// The replication progress of one replica.
    ///
    /// @param nextOffset the end offset of the replica's durable log; -1 until its first fetch in this epoch
    /// @param lastFetchMs when the replica last fetched; -1 for never
    /// @param lastCaughtUpMs when the replica last had the leader's whole log; -1 for never
    /// @param leaderEndThen the leader's log end offset at the replica's last fetch
    public record ReplicaProgress(
            ReplicaKey replica, long nextOffset, long lastFetchMs, long lastCaughtUpMs, long leaderEndThen) {
        static ReplicaProgress unknown(ReplicaKey replica) {
            return new ReplicaProgress(replica, -1, -1, -1, -1);
        }

        ReplicaProgress fetched(ReplicaKey from, long offset, long leaderEnd, long nowMs) {
            long caughtUpMs = lastCaughtUpMs;
            if (offset >= leaderEnd) {
                caughtUpMs = nowMs;
            } else if (leaderEndThen >= 0 && offset >= leaderEndThen) {
                caughtUpMs = Math.max(caughtUpMs, lastFetchMs);
            }
            return new ReplicaProgress(from, offset, nowMs, caughtUpMs, leaderEnd);
        }
    }

    /// @param startOffset the epoch's start offset; earlier records commit only with one of this epoch (Raft
    ///     §5.4.2)
    LeaderState(int self, int epoch, VoterSet voters, long startOffset, RaftSettings settings, long nowMs) {
        this.self = self;
        this.epoch = epoch;
        this.voters = voters;
        this.startOffset = startOffset;
        this.settings = settings;
        this.quorumDeadlineMs = nowMs + adaptiveTimeoutMs();
        this.announceAtMs = nowMs;
        this.startMs = nowMs;
    }

    /// Returns the check-quorum timeout: 1.5 times the fetch timeout, so that followers time out before the leader.
    private long adaptiveTimeoutMs() {
        return settings.adaptiveTimeoutMs(slowestMs) * 3 / 2;
    }

    public int epoch() {
        return epoch;
    }

    long startOffset() {
        return startOffset;
    }

    void voters(VoterSet changed) {
        voters = changed;
    }

    /// Records a fetch at `offset`, which shows that the replica has all records before it.
    void fetched(ReplicaKey replica, long offset, long leaderEnd, long nowMs) {
        progress.values()
                .removeIf(
                        other -> !voters.contains(other.replica()) && other.lastFetchMs() < nowMs - OBSERVER_MEMORY_MS);
        if (progress.size() >= MAX_REPLICAS && !progress.containsKey(replica.id()) && !voters.contains(replica)) {
            return;
        }
        if (voters.contains(replica)) {
            voterHeardMs.put(replica.id(), nowMs);
        }
        ReplicaProgress before = find(replica);
        progress.put(replica.id(), before.fetched(replica, offset, leaderEnd, nowMs));
        if (before.lastFetchMs() >= 0) {
            slowestMs = Math.max(nowMs - before.lastFetchMs(), slowestMs / 2);
        }
        if (hasMajoritySince(nowMs - adaptiveTimeoutMs())) {
            // If the leader alone is the majority, its fetch time is unbounded, so cap it.
            quorumDeadlineMs = Math.min(lastMajorityMs(), nowMs) + adaptiveTimeoutMs();
        }
    }

    private boolean hasMajoritySince(long sinceMs) {
        return lastMajorityMs() >= sinceMs;
    }

    /// Returns the latest time at or after which a majority of voters, counting the leader, has fetched.
    private long lastMajorityMs() {
        return majorityOf(
                replica -> replica.id() == self ? Long.MAX_VALUE : find(replica).lastFetchMs());
    }

    /// Returns the highest end offset that a majority of voters has reached.
    ///
    /// @param ownNextOffset the leader's flushed end offset
    long majorityOffset(long ownNextOffset) {
        return majorityOf(
                replica -> replica.id() == self ? ownNextOffset : find(replica).nextOffset());
    }

    private long majorityOf(ToLongFunction<ReplicaKey> measure) {
        List<Long> falling = voters.voters().stream()
                .map(voter -> measure.applyAsLong(voter.key()))
                .sorted(Comparator.reverseOrder())
                .toList();
        return falling.get(voters.majority() - 1);
    }

    /// Returns a voter's progress, ignoring a node with another directory id, which lacks the voter's records.
    private ReplicaProgress find(ReplicaKey voter) {
        ReplicaProgress known = progress.get(voter.id());
        return known != null && known.replica().matches(voter) ? known : ReplicaProgress.unknown(voter);
    }

    /// Returns the voter's key, completed with the directory id from its fetches if that was unknown.
    ReplicaKey keyOf(ReplicaKey voter) {
        return find(voter).replica();
    }

    /// Whether the replica had the leader's whole log within the last fetch timeout.
    boolean isCaughtUp(ReplicaKey replica, long nowMs) {
        long caughtUpMs = find(replica).lastCaughtUpMs();
        return caughtUpMs != -1 && caughtUpMs >= nowMs - settings.fetchTimeoutMs();
    }

    /// Whether the voter has not fetched for a fetch timeout, and a majority has fetched since then.
    boolean doesWithout(int voter) {
        return voter != self
                && hasMajoritySince(voterHeardMs.getOrDefault(voter, startMs) + settings.adaptiveTimeoutMs(slowestMs));
    }

    /// Returns the progress of all fetching replicas, excluding the leader.
    public Collection<ReplicaProgress> replicas() {
        return List.copyOf(progress.values());
    }

    /// Whether the check-quorum timeout has expired, so that the others may have elected another leader.
    boolean hasLostItsMajority(long nowMs) {
        return !successors().isEmpty() && nowMs >= quorumDeadlineMs;
    }

    /// Returns the voters that are due a BeginQuorumEpoch request, because they have not fetched recently.
    List<Integer> toAnnounce(long nowMs) {
        if (nowMs < announceAtMs) {
            return List.of();
        }
        announceAtMs = nowMs + settings.fetchTimeoutMs() / 2;
        return voters.ids().stream()
                .filter(id -> id != self)
                .filter(id ->
                        find(voters.voter(id).orElseThrow().key()).lastFetchMs() < nowMs - settings.fetchTimeoutMs())
                .sorted()
                .toList();
    }

    /// Returns the ids of the other voters, the one with the longest log first.
    List<Integer> successors() {
        return voters.voters().stream()
                .map(Voter::key)
                .filter(key -> key.id() != self)
                .sorted(Comparator.comparingLong((ReplicaKey key) -> find(key).nextOffset())
                        .reversed()
                        .thenComparingInt(ReplicaKey::id))
                .map(ReplicaKey::id)
                .toList();
    }

    long deadlineMs() {
        return successors().isEmpty() ? Long.MAX_VALUE : Math.min(quorumDeadlineMs, announceAtMs);
    }
}
