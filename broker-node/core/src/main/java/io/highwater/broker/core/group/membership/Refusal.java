package io.highwater.broker.core.group.membership;

import io.highwater.broker.protocol.ErrorCode;
import java.util.Optional;

/// Why a heartbeat is not taken.
public record Refusal(ErrorCode error, String message) {
    /// Clients hand this error to the application. With one that may be retried, they would wait in silence.
    public static final Refusal NO_MEMORY = new Refusal(
            ErrorCode.GROUP_MAX_SIZE_REACHED,
            "The user's share of the memory for groups is full; see highwater.group.state.max.bytes.");

    public static Optional<Refusal> of(ErrorCode error, String message) {
        return Optional.of(new Refusal(error, message));
    }
}
