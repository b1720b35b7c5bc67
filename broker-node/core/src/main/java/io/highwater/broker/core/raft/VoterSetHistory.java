package io.highwater.broker.core.raft;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The history of voter sets in the log. The latest is in effect, committed or not (Ongaro 2014, §4.1). If its record
/// is truncated, the previous set takes effect again.
final class VoterSetHistory {
    private final VoterSet configured;
    private final TreeMap<Long, VoterSet> byOffset = new TreeMap<>();

    /// @param configured the voter set to use until the log contains one
    VoterSetHistory(VoterSet configured, List<RaftLog.VotersAt> inLog) {
        this.configured = configured;
        inLog.forEach(this::add);
    }

    void add(RaftLog.VotersAt voters) {
        byOffset.put(voters.offset(), voters.voters());
    }

    void truncateTo(long offset) {
        byOffset.tailMap(offset, true).clear();
    }

    /// Resets the history after a snapshot has replaced the log.
    void startAnew(long offset, VoterSet voters) {
        byOffset.clear();
        if (!voters.isEmpty()) {
            // Use an offset inside the snapshot: the set is committed, and no truncation may remove it.
            byOffset.put(offset - 1, voters);
        }
    }

    VoterSet current() {
        return byOffset.isEmpty() ? configured : byOffset.lastEntry().getValue();
    }

    /// Whether the current voter set is committed, so that no truncation can revert it.
    boolean isSettled(long highWatermark) {
        return byOffset.isEmpty() || byOffset.lastKey() < highWatermark;
    }

    /// Returns the voter set before the current one.
    VoterSet previous() {
        Map.Entry<Long, VoterSet> last = byOffset.lastEntry();
        return last == null ? configured : at(last.getKey());
    }

    /// Returns the last voter set before `offset`, which a snapshot that ends there must contain.
    VoterSet at(long offset) {
        Map.Entry<Long, VoterSet> before = byOffset.lowerEntry(offset);
        return before == null ? configured : before.getValue();
    }
}
