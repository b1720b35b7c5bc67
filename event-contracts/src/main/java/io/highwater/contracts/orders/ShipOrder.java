package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Ships a confirmed order. The reply is [OrderShipped].
@MessageType("ShipOrder.v1")
public record ShipOrder(UUID sagaId, UUID orderId) implements OrderCommand {}
