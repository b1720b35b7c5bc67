package io.highwater.notification.delivery;

import jakarta.persistence.Embeddable;
import java.time.Instant;
import java.util.UUID;

/// The exclusive, time-limited right to attempt a delivery.
///
/// @param leaseId the fencing token: an outcome is stored only if the delivery still has this lease
/// @param leaseUntil the expiry time, after which other processes may attempt the delivery
@Embeddable
public record Lease(UUID leaseId, Instant leaseUntil) {}
