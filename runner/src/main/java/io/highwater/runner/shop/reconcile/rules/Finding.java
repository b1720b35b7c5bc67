package io.highwater.runner.shop.reconcile.rules;

import io.highwater.ledger.LedgerType;
import io.highwater.ledger.Repair;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// An inconsistency in a ledger.
///
/// @param repair the repair; empty if none can be derived from the log
/// @param expectedSetAt the timestamp of each customer's limit or item's count, unless set again since the data loss
public record Finding(
        LedgerType<?, ?> ledger, String reason, Optional<Repair> repair, Map<String, Instant> expectedSetAt) {
    Finding(LedgerType<?, ?> ledger, String reason, Optional<Repair> repair) {
        this(ledger, reason, repair, Map.of());
    }

    static <R extends Repair> Finding repairable(LedgerType<?, R> ledger, String reason, R repair) {
        return new Finding(ledger, reason, Optional.of(repair));
    }

    static Finding forOperator(LedgerType<?, ?> ledger, String reason) {
        return new Finding(ledger, reason, Optional.empty());
    }

    Finding expecting(Map<String, Instant> setAt) {
        return new Finding(ledger, reason, repair, setAt);
    }
}
