package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Rejects a pending order. The reply is [OrderRejected].
@MessageType("RejectOrder.v1")
public record RejectOrder(UUID sagaId, UUID orderId, String reason, String detail) implements OrderCommand {}
