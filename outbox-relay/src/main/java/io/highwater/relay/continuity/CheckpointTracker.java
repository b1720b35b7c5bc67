package io.highwater.relay.continuity;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Advances the checkpoint of one engine run. A catalog snapshot proves nothing by itself. But if it shows an unchanged
/// publication and the stream has passed its WAL end, every transaction that had ended by then has been streamed.
///
/// Thread-safety: none; owned by the engine's thread.
public final class CheckpointTracker {
    private final StartMode start;
    private final String publication;

    private Checkpoint checkpoint;
    private @Nullable CatalogSnapshot awaited;
    private @Nullable Instant completeUpTo;
    private boolean drained;

    /// @param first the catalog snapshot on which `start` was decided
    public CheckpointTracker(StartMode start, CatalogSnapshot first) {
        this.start = start;
        publication = first.publication();
        checkpoint = start.checkpoint();
        awaited = first;
    }

    /// Whether the events read before this snapshot may be sent. After a publication change none may, because they
    /// could overtake a skipped row.
    public boolean admits(CatalogSnapshot snapshot) {
        if (!snapshot.publication().equals(publication)) {
            return false;
        }
        if (awaited == null) {
            awaited = snapshot;
        }
        return true;
    }

    /// Returns the checkpoint that holds once everything up to this offset is in Kafka. Call in stream order.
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

    /// Returns a time such that every row committed before it is at or before the last offset.
    public Optional<Instant> completeUpTo() {
        return Optional.ofNullable(completeUpTo);
    }

    /// Whether a [StartMode.Drain] has reached its end.
    public boolean isDrained() {
        return drained;
    }
}
