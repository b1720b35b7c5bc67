package io.highwater.contracts.notifications;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;

/// A notification delivery failed and will be retried. Published on [io.highwater.contracts.Topics#NOTIFICATIONS_DLQ].
///
/// @param attempt the number of attempts so far, at least 1
/// @param cause the human-readable reason why the last attempt failed
/// @param notBefore the earliest time of the next attempt
@MessageType("DeliveryFailed.v1")
public record DeliveryFailed(
        UUID deliveryId, UUID orderId, String userId, String channel, int attempt, String cause, Instant notBefore) {}
