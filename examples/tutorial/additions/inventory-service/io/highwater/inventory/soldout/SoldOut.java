package io.highwater.inventory.soldout;

import io.highwater.contracts.MessageType;

/// No piece of this item is free to sell.
@MessageType("SoldOut.v1")
public record SoldOut(String sku) {}
