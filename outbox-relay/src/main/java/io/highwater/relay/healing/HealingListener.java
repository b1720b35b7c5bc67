package io.highwater.relay.healing;

import io.highwater.relay.continuity.Start;
import java.time.Instant;

/// Hears what a [GapGuard] does, on the source's loop or the engine's thread.
public interface HealingListener {
    /// Before each batch.
    void checksCatalog();

    /// A heal begins.
    void heals(Start.Gap gap);

    /// Every row that was committed before `time` is in the log.
    void completeUpTo(Instant time);
}
