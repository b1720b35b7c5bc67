package io.highwater.relay.continuity;

import java.util.Optional;
import java.util.OptionalLong;

/// The way in which an engine must start so that no committed row is missed.
public sealed interface StartMode {
    /// Returns the run's initial checkpoint.
    Checkpoint checkpoint();

    /// Resumes streaming, because the slot retains every row after the offset.
    record Resume(Checkpoint checkpoint) implements StartMode {}

    /// First sends the last rows of a replaced table, which only the slot still has.
    ///
    /// @param drained the checkpoint once they are sent; the next start is a [Backfill]
    record Drain(Checkpoint checkpoint, Checkpoint drained) implements StartMode {}

    /// Sends every row of the table, then streams from a new slot.
    record Snapshot(Checkpoint checkpoint) implements StartMode {}

    /// Reads the rows that may be missing from the table, then streams from a new slot.
    record Backfill(Checkpoint checkpoint, Gap gap) implements StartMode {}

    /// The reason why rows may be missing.
    enum Gap {
        SLOT_GONE("the replication slot is gone"),
        SLOT_AHEAD("the replication slot is ahead of the relay's position"),
        PUBLICATION_CHANGED("the publication or its table was changed, or the table's schema"),
        SNAPSHOT_INTERRUPTED("the reading of the table was interrupted"),
        HISTORY_FORKED("the database was restored or replaced: its log does not have the relay's position"),
        HISTORY_UNKNOWN("the server was started anew, and its log cannot be searched for the relay's position");

        private final String text;

        Gap(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /// Decides the start mode when the WAL history is unknown.
    static StartMode decide(
            Optional<SourceOffset> stored, Checkpoint now, OptionalLong confirmedLsn, boolean canDrain) {
        return decide(stored, now, confirmedLsn, WalHistory.UNKNOWN, canDrain);
    }

    /// @param stored the offset at which the last engine stopped
    /// @param now the database's current state, with the next transaction id as its `sentBelowXid`
    /// @param confirmedLsn the slot's confirmed LSN; empty if there is no slot
    /// @param canDrain false if reading the slot is known to fail before its end
    static StartMode decide(
            Optional<SourceOffset> stored,
            Checkpoint now,
            OptionalLong confirmedLsn,
            WalHistory history,
            boolean canDrain) {
        if (stored.isEmpty()) {
            // A backfill can finish a first snapshot, but would skip the rows of a resnapshot as already sent.
            return new Snapshot(now.sentBelow(confirmedLsn.isEmpty() ? OptionalLong.of(0) : OptionalLong.empty()));
        }
        var position = stored.get();
        var before = position.checkpoint().orElseGet(() -> now.sentBelow(OptionalLong.empty()));
        var next = now.sentBelow(OptionalLong.of(stillSentBelow(before, now, history)));
        if (position.isInSnapshot()) {
            return before.sentBelowXid().isEmpty()
                    ? new Snapshot(now.sentBelow(OptionalLong.empty()))
                    : new Backfill(next, Gap.SNAPSHOT_INTERRUPTED);
        }
        if (confirmedLsn.isEmpty()) {
            return new Backfill(next, Gap.SLOT_GONE);
        }
        if (!position.hasPassed(confirmedLsn.getAsLong())) {
            return new Backfill(next, Gap.SLOT_AHEAD);
        }
        if (history == WalHistory.FORKED) {
            return new Backfill(next, Gap.HISTORY_FORKED);
        }
        if (before.hasPublicationOf(now)) {
            var isSafe = isSameHistory(before, now, history) || position.reach() == confirmedLsn.getAsLong();
            return isSafe ? new Resume(next) : new Backfill(next, Gap.HISTORY_UNKNOWN);
        }
        return before.table() != now.table() && canDrain
                ? new Drain(
                        before, new Checkpoint(before.publication(), now.table(), now.timeline(), next.sentBelowXid()))
                : new Backfill(next, Gap.PUBLICATION_CHANGED);
    }

    /// Whether the WAL history is unchanged. Without proof, a restarted server counts as possibly restored.
    private static boolean isSameHistory(Checkpoint before, Checkpoint now, WalHistory history) {
        return history == WalHistory.UNKNOWN ? before.timeline().equals(now.timeline()) : history == WalHistory.SHARED;
    }

    /// Returns the bound, or 0 for another table or history, or if it is too old for a row's 32-bit transaction id.
    private static long stillSentBelow(Checkpoint before, Checkpoint now, WalHistory history) {
        var xid = before.sentBelowXid().orElse(0);
        var age = now.sentBelowXid().orElse(0) - xid;
        var comparable = isSameHistory(before, now, history)
                && before.table() == now.table()
                && age >= 0
                && age < Integer.MAX_VALUE / 2;
        return comparable ? xid : 0;
    }
}
