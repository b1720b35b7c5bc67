package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Confirms a pending order. The reply is [OrderConfirmed].
@MessageType("ConfirmOrder.v1")
public record ConfirmOrder(UUID sagaId, UUID orderId) implements OrderCommand {}
