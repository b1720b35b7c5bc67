package io.highwater.relay.continuity;

import java.util.Optional;
import java.util.OptionalLong;

/// How an engine must start so that no committed row is left out.
public sealed interface StartMode {
    /// What the positions of this run prove at first.
    Checkpoint checkpoint();

    /// The slot holds every row after the position.
    record Resume(Checkpoint checkpoint) implements StartMode {}

    /// The table is another one, and only the slot still has the last rows of the old one. They are sent first.
    ///
    /// @param drained what is proved once they are; the start after that is a [Backfill]
    record Drain(Checkpoint checkpoint, Checkpoint drained) implements StartMode {}

    /// Every row of the table is sent, and a new slot takes over from there.
    record Snapshot(Checkpoint checkpoint) implements StartMode {}

    /// Rows may be missing from the stream. They are read from the table, and a new slot takes over from there.
    record Backfill(Checkpoint checkpoint, Gap gap) implements StartMode {}

    /// Why rows may be missing.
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

    /// The decision where the history is unknown.
    static StartMode decide(
            Optional<SourceOffset> stored, Checkpoint now, OptionalLong confirmedLsn, boolean canDrain) {
        return decide(stored, now, confirmedLsn, WalHistory.UNKNOWN, canDrain);
    }

    /// @param stored       where the last engine stopped
    /// @param now          the database as it is; as its `sentBelowXid`, the id of the next transaction
    /// @param confirmedLsn how far the slot has been read; empty if there is none
    /// @param canDrain     false if the slot is known to fail before its end
    static StartMode decide(
            Optional<SourceOffset> stored,
            Checkpoint now,
            OptionalLong confirmedLsn,
            WalHistory history,
            boolean canDrain) {
        if (stored.isEmpty()) {
            // A backfill can finish a first snapshot. It would take the rows of a repeated one for sent.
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

    /// A server that was started anew may have been restored.
    private static boolean isSameHistory(Checkpoint before, Checkpoint now, WalHistory history) {
        return history == WalHistory.UNKNOWN ? before.timeline().equals(now.timeline()) : history == WalHistory.SHARED;
    }

    /// An id says nothing about another table or history. And a row keeps only 32 bits of its transaction's id.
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
