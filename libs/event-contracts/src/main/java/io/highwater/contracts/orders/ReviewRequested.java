package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;

/// The customer has had the order for a while, and has not asked to return it. It travels on
/// [io.highwater.contracts.Topics#REVIEW_REQUESTS].
@MessageType("ReviewRequested.v1")
public record ReviewRequested(UUID orderId, String userId, Instant shippedAt) {}
