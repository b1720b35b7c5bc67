package io.highwater.runner.shop.reconcile.rules;

import io.highwater.ledger.LedgerType;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Applies the consistency rules to one subject at a time.
///
/// @param stalledBefore an unfinished order is stalled if its last progress was before this time
/// @param keptSince each ledger's [io.highwater.ledger.LedgerPage#keptSince]
/// @param replacedCounts the timestamps of stored counts that are behind the log, by item; filled by [#note]
public record Rules(
        Instant stalledBefore, Map<LedgerType<?, ?>, Instant> keptSince, Map<String, Instant> replacedCounts) {
    public Rules(Instant stalledBefore, Map<LedgerType<?, ?>, Instant> keptSince) {
        this(stalledBefore, keptSince, new HashMap<>());
    }

    /// Records an item's replaced count for the order rules, so all items must be passed before the orders.
    public void note(Evidence evidence) {
        if (evidence.subject().kind() == Subject.Kind.ITEM) {
            BalanceRules.replacedCount(evidence)
                    .ifPresent(
                            countedAt -> replacedCounts.put(evidence.subject().key(), countedAt));
        }
    }

    /// Returns the subject's findings, which are valid only if its entries are a consistent snapshot.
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
