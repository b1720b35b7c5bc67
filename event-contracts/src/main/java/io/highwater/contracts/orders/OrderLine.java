package io.highwater.contracts.orders;

/// One line of an order.
///
/// @param sku the item's stock keeping unit
/// @param quantity the number of units, at least 1
/// @param unitPriceCents the price of one unit, in cents
public record OrderLine(String sku, int quantity, long unitPriceCents) {}
