package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The order's units are back in stock.
@MessageType("StockReturned.v1")
public record StockReturned(UUID sagaId, UUID orderId) implements InventoryReply {}
