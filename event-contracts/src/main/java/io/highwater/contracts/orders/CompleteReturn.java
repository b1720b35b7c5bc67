package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Completes the return of an order. The reply is [OrderReturned].
@MessageType("CompleteReturn.v1")
public record CompleteReturn(UUID sagaId, UUID orderId) implements OrderCommand {}
