package io.highwater.relay.backfill;

import io.highwater.relay.continuity.StartMode;
import java.time.Instant;

/// Is told what a [GapDetector] does, on the source's loop or the engine's thread.
public interface BackfillListener {
    /// Before each batch.
    void checksCatalog();

    /// A backfill begins.
    void backfillStarted(StartMode.Gap gap);

    /// Every row that was committed before `time` is in the log.
    void completeUpTo(Instant time);
}
