package io.highwater.runner.shop.reconcile.rules;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/// A logged credit limit or stock count that a request has set.
///
/// @param id the message id
/// @param at the timestamp that identifies the setting, in the log and in its row
/// @param previous the timestamp of the setting that it replaced; version 1.0.0 does not write it
/// @param value a customer's limit in cents, or an item's quantity on hand plus shipped
public record Setting(UUID id, int partition, Instant at, Optional<Instant> previous, long value) {}
