package io.highwater.order.ordering;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Instant;
import java.util.UUID;

/// A customer's request to cancel a pending order. The order's status shows whether the request arrived in time.
///
/// @param reason  the customer's free text; may be empty
/// @param eventId the id of the `CancellationRequested` event
@Embeddable
public record Cancellation(
        @Column(name = "cancel_reason") String reason,
        @Column(name = "cancel_requested_at") Instant requestedAt,
        @Column(name = "cancel_event_id") UUID eventId) {}
