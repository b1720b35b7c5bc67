package io.highwater.notification.delivery.deadletter;

import io.highwater.notification.delivery.DeliveryStatus;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// The stored record of an operator's request to retry or discard dead letters.
///
/// @param selection the selection criteria of the request
/// @param ratePerSecond how many deliveries become due each second; 0 for a discard
/// @param deliveries the number of selected deliveries by status, frozen once all of them have ended. Deliveries that
///     were deleted before that are not counted
public record Redrive(
        UUID redriveId,
        Action action,
        Instant at,
        String operator,
        String reason,
        Map<String, Object> selection,
        int ratePerSecond,
        Map<DeliveryStatus, Long> deliveries) {

    /// A discard ends parked deliveries as undeliverable.
    public enum Action {
        REDRIVE,
        DISCARD
    }
}
