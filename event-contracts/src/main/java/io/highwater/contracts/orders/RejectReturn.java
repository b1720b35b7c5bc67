package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Rejects the return of an order. The reply is [ReturnRejected].
@MessageType("RejectReturn.v1")
public record RejectReturn(UUID sagaId, UUID orderId, String reason, String detail) implements OrderCommand {}
