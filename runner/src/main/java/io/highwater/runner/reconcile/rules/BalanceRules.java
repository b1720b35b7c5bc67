package io.highwater.runner.reconcile.rules;

import io.highwater.ledger.CountRepair;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.LimitRepair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A credit and a stock are the sums of their orders, and have the last limit or count. Where the clean-up deletes
/// old rows, the total of what has ended may be more than the sum.
final class BalanceRules {
    private BalanceRules() {}

    static List<Finding> ofCustomer(Evidence evidence, boolean isCleanedUp) {
        var findings = new ArrayList<Finding>();
        var credit = evidence.entry(LedgerType.CREDITS);
        evidence.setting()
                .filter(limit -> credit.stream()
                        .allMatch(it -> it.limitSetAt().isBefore(limit.at()) && it.limitCents() != limit.value()))
                .ifPresent(limit -> findings.add(Finding.repairable(
                        LedgerType.CREDITS,
                        "the limit that was set at %s is lost".formatted(limit.at()),
                        new LimitRepair(evidence.subject().key(), limit.value(), limit.at()))));
        credit.ifPresent(it -> {
            unequal(LedgerType.CREDITS, "cents are authorized", it.authorizedCents(), it.authorizedInPayments(), false)
                    .ifPresent(findings::add);
            unequal(LedgerType.CREDITS, "cents are captured", it.capturedCents(), it.capturedInPayments(), isCleanedUp)
                    .ifPresent(findings::add);
        });
        return findings;
    }

    static List<Finding> ofItem(Evidence evidence, boolean isCleanedUp) {
        var findings = new ArrayList<Finding>();
        var stock = evidence.entry(LedgerType.STOCK);
        evidence.setting()
                .filter(count -> stock.stream()
                        .allMatch(it ->
                                it.countedAt().isBefore(count.at()) && it.onHand() + it.shipped() != count.value()))
                .ifPresent(count -> findings.add(Finding.repairable(
                        LedgerType.STOCK,
                        "its last count is lost",
                        new CountRepair(evidence.subject().key(), count.value(), count.at()))));
        stock.ifPresent(it -> {
            unequal(LedgerType.STOCK, "pieces are reserved", it.reserved(), it.reservedInReservations(), false)
                    .ifPresent(findings::add);
            unequal(LedgerType.STOCK, "pieces are shipped", it.shipped(), it.shippedInReservations(), isCleanedUp)
                    .ifPresent(findings::add);
        });
        return findings;
    }

    private static Optional<Finding> unequal(
            LedgerType<?, ?> ledger, String what, long total, long sum, boolean mayBeMore) {
        return total == sum || (mayBeMore && total > sum)
                ? Optional.empty()
                : Optional.of(
                        Finding.forOperator(ledger, "%s %s, but the orders add up to %s".formatted(total, what, sum)));
    }
}
