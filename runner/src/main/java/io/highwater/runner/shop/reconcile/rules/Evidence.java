package io.highwater.runner.shop.reconcile.rules;

import io.highwater.ledger.Entry;
import io.highwater.ledger.LedgerType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The log records and ledger entries of one subject. Each list preserves the order within a partition.
///
/// @param records an order's messages
/// @param movements an order's stock movements
/// @param settings a customer's limits or an item's counts
public record Evidence(
        Subject subject,
        List<LogRecord> records,
        List<Movement> movements,
        List<Setting> settings,
        Map<LedgerType<?, ?>, Entry> entries) {
    public Evidence with(Map<LedgerType<?, ?>, Entry> current) {
        return new Evidence(subject, records, movements, settings, current);
    }

    <E extends Entry> Optional<E> entry(LedgerType<E, ?> ledger) {
        return Optional.ofNullable(ledger.entry().cast(entries.get(ledger)));
    }
}
