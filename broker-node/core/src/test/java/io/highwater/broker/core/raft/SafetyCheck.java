package io.highwater.broker.core.raft;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Watches all replicas at once for what must never happen.
///
/// Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, figure 3.
final class SafetyCheck {
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final TreeMap<Long, SimulatedLog.Entry> committed = new TreeMap<>();
    /// By offset, the epoch in which it was committed: that may be later than its own.
    private final Map<Long, Integer> committedIn = new HashMap<>();

    private final Map<Integer, ElectionState> elections = new HashMap<>();
    private final Map<Integer, Long> highWatermarks = new HashMap<>();

    /// No node forgets an epoch or gives a second vote in it.
    void persisted(int node, ElectionState election) {
        ElectionState before = elections.put(node, election);
        if (before == null) {
            return;
        }
        require(election.epoch() >= before.epoch(), "node %s went back from %s to %s", node, before, election);
        boolean isSecondVote = election.epoch() == before.epoch()
                && before.votedFor().isPresent()
                && !before.votedFor().equals(election.votedFor());
        require(!isSecondVote, "node %s voted twice: %s, %s", node, before, election);
    }

    /// One leader for an epoch, and with everything that was committed in earlier ones. Votes may arrive so late that
    /// another epoch has its leader already; what that one has committed is none of this one's business.
    void leads(int node, int epoch, SimulatedLog log) {
        Integer other = leaders.putIfAbsent(epoch, node);
        require(other == null || other == node, "both %s and %s lead epoch %s", other, node, epoch);
        committed.tailMap(log.startOffset()).forEach((offset, entry) -> {
            boolean isThere = offset < log.end().offset() && entry.equals(log.entry(offset));
            require(
                    isThere || committedIn.get(offset) >= epoch,
                    "node %s leads epoch %s without %s",
                    node,
                    epoch,
                    entry);
        });
    }

    /// What is committed is the same everywhere and is never taken back.
    void committed(int node, long highWatermark, SimulatedLog log) {
        Long before = highWatermarks.put(node, highWatermark);
        require(before == null || before <= highWatermark, "high watermark of %s went back from %s", node, before);
        for (long offset = log.startOffset(); offset < highWatermark; offset++) {
            SimulatedLog.Entry entry = log.entry(offset);
            SimulatedLog.Entry known = committed.putIfAbsent(offset, entry);
            committedIn.putIfAbsent(offset, log.entry(highWatermark - 1).epoch());
            require(known == null || known.equals(entry), "node %s has %s at %s, not %s", node, entry, offset, known);
        }
        if (log.startOffset() > 0) {
            SimulatedLog.Entry known = committed.get(log.startOffset() - 1);
            require(
                    known != null && known.epoch() == log.snapshot().epoch(),
                    "node %s has a snapshot %s of what was not committed",
                    node,
                    log.snapshot());
        }
    }

    void restarted(int node) {
        highWatermarks.remove(node);
    }

    void lostDisk(int node) {
        elections.remove(node);
        highWatermarks.remove(node);
    }

    /// The newest set of voters that cannot be taken back and that names their disks.
    Optional<VoterSet> committedVoters() {
        return committed.descendingMap().values().stream()
                .filter(entry -> entry.value() instanceof VoterSet)
                .map(entry -> (VoterSet) entry.value())
                .findFirst()
                .filter(VoterSet::namesDirectories);
    }

    long committedEnd() {
        return committed.isEmpty() ? 0 : committed.lastKey() + 1;
    }

    static void require(boolean holds, String message, Object... arguments) {
        if (!holds) {
            throw new AssertionError(message.formatted(arguments));
        }
    }
}
