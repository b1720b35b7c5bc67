package io.highwater.contracts.inventory;

import java.util.UUID;

/// A command to the inventory service, sent on [io.highwater.contracts.Topics#INVENTORY_COMMANDS].
public sealed interface InventoryCommand permits ReserveStock, ReleaseStock, ReturnStock {
    UUID sagaId();

    UUID orderId();
}
