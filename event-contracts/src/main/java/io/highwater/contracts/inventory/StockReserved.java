package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Stock is reserved for all lines of the order.
@MessageType("StockReserved.v1")
public record StockReserved(UUID sagaId, UUID orderId) implements InventoryReply {}
