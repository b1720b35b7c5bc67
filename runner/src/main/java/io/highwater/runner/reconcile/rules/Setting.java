package io.highwater.runner.reconcile.rules;

import java.time.Instant;

/// What a request has set, as the log has it.
///
/// @param value a customer's limit in cents, or an item's pieces that are on hand or shipped
public record Setting(Instant at, long value) {}
