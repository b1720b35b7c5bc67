package io.highwater.console.kafka.record;

import java.time.Instant;

/// The start position and direction of a read.
public sealed interface Start {
    Start END = new Before(Long.MAX_VALUE);

    /// Reads backwards from before an offset, newest first.
    record Before(long offset) implements Start {}

    /// Reads forwards from an offset.
    record At(long offset) implements Start {}

    /// Reads forwards from a timestamp.
    record Since(Instant time) implements Start {}
}
