package io.highwater.relay.continuity;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Moves the checkpoint of one engine run forward. A look at the database proves nothing at first. But if the
/// publication was unchanged then, and the stream has passed the end of the log that it saw, every transaction that had
/// ended is in the stream so far.
///
/// Thread-safety: none; owned by the engine's thread.
public final class CheckpointTracker {
    private final StartMode start;
    private final String publication;

    private Checkpoint checkpoint;
    private @Nullable CatalogSnapshot awaited;
    private @Nullable Instant completeUpTo;
    private boolean drained;

    /// @param first the look on which `start` was decided
    public CheckpointTracker(StartMode start, CatalogSnapshot first) {
        this.start = start;
        publication = first.publication();
        checkpoint = start.checkpoint();
        awaited = first;
    }

    /// Whether the events that were read before this look may be sent. After a change of the publication none may:
    /// they could overtake a row that was left out.
    public boolean admits(CatalogSnapshot snapshot) {
        if (!snapshot.publication().equals(publication)) {
            return false;
        }
        if (awaited == null) {
            awaited = snapshot;
        }
        return true;
    }

    /// What is proved once everything up to this position is in the log. Positions come in the order of the stream.
    public Checkpoint at(SourceOffset position) {
        if (awaited != null && position.hasPassed(awaited.walEnd())) {
            if (start instanceof StartMode.Drain drain) {
                checkpoint = drain.drained();
                drained = true;
            } else {
                checkpoint = checkpoint.sentBelow(OptionalLong.of(awaited.oldestOpenXid()));
                completeUpTo = awaited.at();
            }
            awaited = null;
        }
        return checkpoint;
    }

    /// Every row that was committed before this time is at or before the last position.
    public Optional<Instant> completeUpTo() {
        return Optional.ofNullable(completeUpTo);
    }

    /// Whether a [StartMode.Drain] has reached its end.
    public boolean isDrained() {
        return drained;
    }
}
