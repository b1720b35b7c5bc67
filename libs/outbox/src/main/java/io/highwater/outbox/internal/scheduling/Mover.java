package io.highwater.outbox.internal.scheduling;

import java.util.List;

/// Moves one kind of due message into the outbox, for the [DueMessagePoller]. Each move is a single
/// SQL statement, so it
/// is atomic, and an instance that is killed or frozen holds no lock afterwards.
interface Mover {
    /// The size limit of a batch. The message that crosses the limit is the last one included.
    int MAX_BATCH_BYTES = 4 * 1024 * 1024;

    /// Moves the most overdue messages, except postponed ones, and returns whether there were any.
    boolean moveBatch(int size);

    /// Returns the ids of the rows that [#moveBatch] would move.
    List<Long> nextBatch(int size);

    /// Moves one row, if it is of this kind and due, and no other transaction has locked it.
    void moveOne(long rowId);
}
