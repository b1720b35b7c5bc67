package io.highwater.contracts.inventory;

/// A quantity of one item.
public record StockLine(String sku, int quantity) {}
