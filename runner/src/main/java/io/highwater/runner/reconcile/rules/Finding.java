package io.highwater.runner.reconcile.rules;

import io.highwater.ledger.LedgerType;
import io.highwater.ledger.Repair;
import java.util.Optional;

/// Something that is wrong in a ledger.
///
/// @param repair empty if the log cannot settle it
public record Finding(LedgerType<?, ?> ledger, String reason, Optional<Repair> repair) {
    static <R extends Repair> Finding repairable(LedgerType<?, R> ledger, String reason, R repair) {
        return new Finding(ledger, reason, Optional.of(repair));
    }

    static Finding forOperator(LedgerType<?, ?> ledger, String reason) {
        return new Finding(ledger, reason, Optional.empty());
    }
}
