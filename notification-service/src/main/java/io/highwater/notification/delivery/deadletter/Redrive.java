package io.highwater.notification.delivery.deadletter;

import io.highwater.notification.delivery.DeliveryStatus;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// The stored record of an operator's request to retry dead letters.
///
/// @param operator      name of the operator
/// @param reason        why
/// @param selection     as it was asked for
/// @param ratePerSecond how many become due each second
/// @param deliveries    how many were selected, by the status they have now, or had when all of them had ended.
///                      Those that were deleted before are missing
public record Redrive(
        UUID redriveId,
        Instant at,
        String operator,
        String reason,
        Map<String, Object> selection,
        int ratePerSecond,
        Map<DeliveryStatus, Long> deliveries) {}
