package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;

/// A review is due: the order was shipped some time ago, and no return was requested. Published on
/// [io.highwater.contracts.Topics#REVIEW_REQUESTS].
@MessageType("ReviewRequested.v1")
public record ReviewRequested(UUID orderId, String userId, Instant shippedAt) {}
