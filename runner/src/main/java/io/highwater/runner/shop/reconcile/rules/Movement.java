package io.highwater.runner.shop.reconcile.rules;

import java.time.Instant;

/// A logged shipment or return of one item of an order.
///
/// @param countedAt the timestamp of the stock count that the item had at that time
public record Movement(String sku, Instant countedAt) {}
