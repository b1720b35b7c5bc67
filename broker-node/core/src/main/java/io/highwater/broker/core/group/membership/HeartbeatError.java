package io.highwater.broker.core.group.membership;

import io.highwater.broker.protocol.ErrorCode;
import java.util.Optional;

/// The error with which a heartbeat is rejected.
public record HeartbeatError(ErrorCode error, String message) {
    /// The error for a full memory budget. Clients pass it to the application; they would retry others silently.
    public static final HeartbeatError NO_MEMORY = new HeartbeatError(
            ErrorCode.GROUP_MAX_SIZE_REACHED,
            "The user's share of the memory for groups is full; see highwater.group.state.max.bytes.");

    public static Optional<HeartbeatError> of(ErrorCode error, String message) {
        return Optional.of(new HeartbeatError(error, message));
    }
}
