package io.highwater.runner.reconcile.rules;

import io.highwater.ledger.LedgerType;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Judges one subject at a time.
///
/// @param stalledBefore an unfinished order stands still if its last progress was before then
/// @param keptSince     of each ledger, see [io.highwater.ledger.LedgerPage#keptSince]
public record Rules(Instant stalledBefore, Map<LedgerType<?, ?>, Instant> keptSince) {
    /// A finding counts only if the entries are of one moment.
    public List<Finding> check(Evidence evidence) {
        return switch (evidence.subject().kind()) {
            case CUSTOMER -> BalanceRules.ofCustomer(evidence, isCleanedUp(LedgerType.PAYMENTS));
            case ITEM -> BalanceRules.ofItem(evidence, isCleanedUp(LedgerType.RESERVATIONS));
            case ORDER -> new OrderRules(new OrderFacts(evidence, this)).check();
        };
    }

    Instant keptSince(LedgerType<?, ?> ledger) {
        return keptSince.getOrDefault(ledger, Instant.EPOCH);
    }

    private boolean isCleanedUp(LedgerType<?, ?> ledger) {
        return keptSince(ledger).isAfter(Instant.EPOCH);
    }
}
