package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The customer or an operator requested the cancellation of a pending order. The order's saga decides whether it is
/// in time.
///
/// @param reason the customer's free text; may be empty
/// @param operator the operator who requested it; null if the customer did
/// @param note the operator's reason, which the customer must not see; null if the customer requested it
@MessageType("CancellationRequested.v1")
public record CancellationRequested(
        UUID orderId,
        String userId,
        String reason,
        Instant requestedAt,
        @Nullable String operator,
        @Nullable String note)
        implements OrderEvent {
    /// Creates a customer's request.
    public CancellationRequested(UUID orderId, String userId, String reason, Instant requestedAt) {
        this(orderId, userId, reason, requestedAt, null, null);
    }
}
