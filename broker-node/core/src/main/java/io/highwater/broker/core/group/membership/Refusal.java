package io.highwater.broker.core.group.membership;

import io.highwater.broker.protocol.ErrorCode;
import java.util.Optional;

/// Why a heartbeat is not taken.
public record Refusal(ErrorCode error, String message) {
    public static Optional<Refusal> of(ErrorCode error, String message) {
        return Optional.of(new Refusal(error, message));
    }
}
