package io.highwater.broker.core.raft;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// The leader's view of the other replicas in one epoch: their log end offsets and last fetch times.
public final class LeaderState {
    /// An observer that has not fetched for this time is forgotten.
    private static final long OBSERVER_MEMORY_MS = 300_000;

    /// Further observers are served, but not remembered.
    private static final int MAX_REPLICAS = 1_000;

    private final int self;
    private final int epoch;
    private final long startOffset;
    private final RaftSettings settings;
    private final Map<Integer, ReplicaProgress> progress = new HashMap<>();
    /// When each voter last fetched with the disk that it votes with, by node.
    private final Map<Integer, Long> voterHeardMs = new HashMap<>();

    private final long startMs;
    private VoterSet voters;
    private long quorumDeadlineMs;
    private long announceAtMs;
    /// The longest time between two fetches of a voter, lately.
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

    /// @param startOffset where the epoch starts; earlier records are committed only together with a record of this
    ///                    epoch (Raft §5.4.2)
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

    /// Half as long again as a follower waits: when we give up, no follower considers us the leader any more.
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

    /// A replica fetches from `offset` on, so it has all records before it.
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
            // The leader alone may be the majority, and it is never silent.
            quorumDeadlineMs = Math.min(lastMajorityMs(), nowMs) + adaptiveTimeoutMs();
        }
    }

    private boolean hasMajoritySince(long sinceMs) {
        return lastMajorityMs() >= sinceMs;
    }

    /// The time since which a majority, with the leader, has kept fetching.
    private long lastMajorityMs() {
        return majorityOf(
                replica -> replica.id() == self ? Long.MAX_VALUE : find(replica).lastFetchMs());
    }

    /// How far a majority has the log.
    ///
    /// @param ownNextOffset how far we have it on stable storage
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

    /// A node that came back with another directory does not have the records of the voter.
    private ReplicaProgress find(ReplicaKey voter) {
        ReplicaProgress known = progress.get(voter.id());
        return known != null && known.replica().matches(voter) ? known : ReplicaProgress.unknown(voter);
    }

    /// Returns the voter's key, completed with the directory id from its fetches if that was unknown.
    ReplicaKey keyOf(ReplicaKey voter) {
        return find(voter).replica();
    }

    /// Whether a replica has had the whole log a moment ago.
    boolean isCaughtUp(ReplicaKey replica, long nowMs) {
        long caughtUpMs = find(replica).lastCaughtUpMs();
        return caughtUpMs != -1 && caughtUpMs >= nowMs - settings.fetchTimeoutMs();
    }

    /// Whether a voter has been silent for a fetch timeout, and a majority has gone on without it since.
    boolean doesWithout(int voter) {
        return voter != self
                && hasMajoritySince(voterHeardMs.getOrDefault(voter, startMs) + settings.adaptiveTimeoutMs(slowestMs));
    }

    /// Returns the progress of all fetching replicas, excluding the leader.
    public Collection<ReplicaProgress> replicas() {
        return List.copyOf(progress.values());
    }

    /// Whether no majority has fetched for too long: perhaps the others have elected another leader.
    boolean hasLostItsMajority(long nowMs) {
        return !successors().isEmpty() && nowMs >= quorumDeadlineMs;
    }

    /// The voters that must be told now that this node leads; those that fetch know it.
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
