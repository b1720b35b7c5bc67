package io.highwater.contracts.inventory;

import java.util.UUID;

/// An inventory service reply on [io.highwater.contracts.Topics#SAGA_REPLIES], with the command's id as causation id.
public sealed interface InventoryReply permits StockReserved, StockRejected, StockReleased, StockReturned {
    UUID sagaId();

    UUID orderId();
}
