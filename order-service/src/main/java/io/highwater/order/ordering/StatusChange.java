package io.highwater.order.ordering;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;
import java.util.UUID;

/// An entry in an order's status history.
///
/// @param eventId the id of the event that published the change
@Embeddable
public record StatusChange(
        @Column(nullable = false) @Enumerated(EnumType.STRING)
        OrderStatus status,

        @Column(name = "changed_at", nullable = false) Instant at,
        @Column(nullable = false) UUID eventId) {}
