package io.highwater.contracts.notifications;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// A notification delivery was abandoned. Published on [io.highwater.contracts.Topics#NOTIFICATIONS_PARKED].
///
/// @param history the failure cause of each attempt, oldest first
@MessageType("DeliveryParked.v1")
public record DeliveryParked(
        UUID deliveryId, UUID orderId, String userId, String channel, List<String> history, Instant parkedAt) {}
