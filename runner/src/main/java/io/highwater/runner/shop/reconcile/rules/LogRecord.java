package io.highwater.runner.shop.reconcile.rules;

import io.highwater.ledger.LoggedMessage;

/// A logged message about an order.
///
/// @param readBySagas whether the orchestrator's consumer group has committed an offset beyond the record
/// @param readByInventory whether the consumer group of inventory-service has
public record LogRecord(LoggedMessage message, boolean readBySagas, boolean readByInventory) {}
