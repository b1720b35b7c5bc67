package io.highwater.order.ordering;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to cancel a pending order. The order's status shows whether the request arrived in time.
///
/// @param reason  the customer's free text; may be empty
/// @param eventId the id of the `CancellationRequested` event
/// @param operator the operator who asked; null if the customer did
/// @param note the operator's reason, which the customer must not see
@Embeddable
public record Cancellation(
        @Column(name = "cancel_reason") String reason,
        @Column(name = "cancel_requested_at") Instant requestedAt,
        @Column(name = "cancel_event_id") UUID eventId,
        @Column(name = "cancel_operator") @Nullable String operator,
        @Column(name = "cancel_note") @Nullable String note) {}
