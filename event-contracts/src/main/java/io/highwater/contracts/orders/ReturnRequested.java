package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;

/// The customer requested the return of a shipped order. `reason` is the customer's free text and may be empty.
@MessageType("ReturnRequested.v1")
public record ReturnRequested(UUID orderId, String userId, String reason, Instant requestedAt) implements OrderEvent {}
