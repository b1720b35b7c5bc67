package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// Compensates [ReserveStock], and blocks a reservation that has not arrived yet. The reply is [StockReleased].
@MessageType("ReleaseStock.v1")
public record ReleaseStock(UUID sagaId, UUID orderId) implements InventoryCommand {}
