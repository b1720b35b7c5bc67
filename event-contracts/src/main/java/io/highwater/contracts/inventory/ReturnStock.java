package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Returns the units of a shipped order to stock. The reply is [StockReturned].
@MessageType("ReturnStock.v1")
public record ReturnStock(UUID sagaId, UUID orderId) implements InventoryCommand {}
