package io.highwater.inventory.soldout;

import io.highwater.contracts.MessageType;

/// Event: an item has no available stock.
@MessageType("SoldOut.v1")
public record SoldOut(String sku) {}
