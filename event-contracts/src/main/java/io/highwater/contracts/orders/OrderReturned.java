package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;

/// The order's goods are back in stock and its payment is refunded. This state is final.
@MessageType("OrderReturned.v1")
public record OrderReturned(UUID orderId, String userId, long refundedCents, Instant returnedAt)
        implements OrderEvent {}
