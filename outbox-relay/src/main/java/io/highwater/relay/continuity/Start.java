package io.highwater.relay.continuity;

import java.util.Optional;
import java.util.OptionalLong;

/// How an engine must start so that no committed row is left out.
public sealed interface Start {
    /// What the positions of this run prove at first.
    Checkpoint checkpoint();

    /// The slot holds every row after the position.
    record Resume(Checkpoint checkpoint) implements Start {}

    /// The table is another one, and only the slot still has the last rows of the old one. They are sent first.
    ///
    /// @param drained what is proved once they are; the start after that is a [Heal]
    record Drain(Checkpoint checkpoint, Checkpoint drained) implements Start {}

    /// Every row of the table is sent, and a new slot takes over from there.
    record Snapshot(Checkpoint checkpoint) implements Start {}

    /// Rows may be missing from the stream. They are read from the table, and a new slot takes over from there.
    record Heal(Checkpoint checkpoint, Gap gap) implements Start {}

    /// Why rows may be missing.
    enum Gap {
        SLOT_GONE("the replication slot is gone"),
        SLOT_AHEAD("the replication slot is ahead of the relay's position"),
        PUBLICATION_CHANGED("the publication or its table was changed"),
        SNAPSHOT_INTERRUPTED("the reading of the table was interrupted");

        private final String text;

        Gap(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /// @param stored       where the last engine stopped
    /// @param now          the database as it is; as its `sentBelowXid`, the id of the next transaction
    /// @param confirmedLsn how far the slot has been read; empty if there is none
    /// @param canDrain     false if the slot is known to fail before its end
    static Start decide(Optional<Position> stored, Checkpoint now, OptionalLong confirmedLsn, boolean canDrain) {
        if (stored.isEmpty()) {
            return new Snapshot(now.sentBelow(OptionalLong.empty()));
        }
        var position = stored.get();
        var before = position.checkpoint().orElseGet(() -> now.sentBelow(OptionalLong.empty()));
        var next = now.sentBelow(stillSentBelow(before, now));
        if (position.isInSnapshot()) {
            return next.sentBelowXid().isEmpty() ? new Snapshot(next) : new Heal(next, Gap.SNAPSHOT_INTERRUPTED);
        }
        if (confirmedLsn.isEmpty()) {
            return new Heal(next, Gap.SLOT_GONE);
        }
        if (!position.hasPassed(confirmedLsn.getAsLong())) {
            return new Heal(next, Gap.SLOT_AHEAD);
        }
        if (before.publication().equals(now.publication())) {
            return new Resume(next);
        }
        return before.table() != now.table() && canDrain
                ? new Drain(
                        before, new Checkpoint(before.publication(), now.table(), now.timeline(), next.sentBelowXid()))
                : new Heal(next, Gap.PUBLICATION_CHANGED);
    }

    /// An id says nothing about another table or timeline. And a row keeps only 32 bits of its transaction's id.
    private static OptionalLong stillSentBelow(Checkpoint before, Checkpoint now) {
        if (before.sentBelowXid().isEmpty()) {
            return OptionalLong.empty();
        }
        var age = now.sentBelowXid().orElse(0) - before.sentBelowXid().getAsLong();
        var comparable = before.table() == now.table()
                && before.timeline().equals(now.timeline())
                && age >= 0
                && age < Integer.MAX_VALUE / 2;
        return comparable ? before.sentBelowXid() : OptionalLong.of(0);
    }
}
