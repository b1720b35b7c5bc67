package io.highwater.contracts.inventory;

import io.highwater.contracts.MessageType;

/// An item's stock changed. Published on [io.highwater.contracts.Topics#INVENTORY_EVENTS]. The available quantity is
/// `onHand - reserved`.
@MessageType("StockChanged.v1")
public record StockChanged(String sku, int onHand, int reserved) {}
