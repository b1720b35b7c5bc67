package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;
import java.util.List;
import java.util.UUID;

/// Reserves stock for all lines of an order, or for none. The reply is [StockReserved] or [StockRejected].
@MessageType("ReserveStock.v1")
public record ReserveStock(UUID sagaId, UUID orderId, List<StockLine> lines) implements InventoryCommand {}
