package io.highwater.runner.shop.load;

import java.time.Duration;
import java.time.Instant;

/// An order that was accepted.
///
/// @param due the time at which the order was scheduled to be placed
/// @param toAnswer the time from `due` to the response
record PlacedOrder(String orderId, String sku, Instant due, Duration toAnswer) {}
