package io.highwater.console.kafka.record;

import java.time.Instant;

/// Where reading begins.
public sealed interface Start {
    Start END = new Before(Long.MAX_VALUE);

    /// Backwards, the newest first.
    record Before(long offset) implements Start {}

    /// Forwards from an offset.
    record At(long offset) implements Start {}

    /// Forwards from a time.
    record Since(Instant time) implements Start {}
}
