package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;

/// The customer requested the cancellation of a pending order. The order's saga decides whether it is in time.
@MessageType("CancellationRequested.v1")
public record CancellationRequested(UUID orderId, String userId, String reason, Instant requestedAt)
        implements OrderEvent {}
