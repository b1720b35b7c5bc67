package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The order holds no reserved stock.
@MessageType("StockReleased.v1")
public record StockReleased(UUID sagaId, UUID orderId) implements InventoryReply {}
