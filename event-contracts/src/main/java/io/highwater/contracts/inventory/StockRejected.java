package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// No stock was reserved, because the item `sku` has too little stock or is unknown.
@MessageType("StockRejected.v1")
public record StockRejected(UUID sagaId, UUID orderId, String sku, int requested, int available)
        implements InventoryReply {}
