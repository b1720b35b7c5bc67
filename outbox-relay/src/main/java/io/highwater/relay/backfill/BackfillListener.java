package io.highwater.relay.backfill;

import io.highwater.relay.continuity.StartMode;
import java.time.Instant;

/// Receives the events of a [GapDetector], on the source's loop or the engine's thread.
public interface BackfillListener {
    /// Called when the catalog is checked, before each batch.
    void checksCatalog();

    /// Called when a backfill begins.
    void backfillStarted(StartMode.Gap gap);

    /// Called when every row that was committed before `time` is in Kafka.
    void completeUpTo(Instant time);
}
