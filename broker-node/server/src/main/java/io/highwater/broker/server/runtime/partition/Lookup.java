package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.OffsetAndTimestamp;
import io.highwater.broker.protocol.ErrorCode;
import java.util.Optional;

/// The result of an offset lookup by timestamp.
///
/// @param found empty after an error, or if no record matches
public record Lookup(ErrorCode error, Optional<OffsetAndTimestamp> found) {
    public static Lookup of(Optional<OffsetAndTimestamp> found) {
        return new Lookup(ErrorCode.NONE, found);
    }

    public static Lookup failed(ErrorCode error) {
        return new Lookup(error, Optional.empty());
    }

    Lookup or(Optional<OffsetAndTimestamp> later) {
        return error == ErrorCode.NONE && found.isEmpty() ? of(later) : this;
    }
}
