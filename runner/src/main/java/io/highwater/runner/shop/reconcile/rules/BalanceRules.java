package io.highwater.runner.shop.reconcile.rules;

import io.highwater.ledger.CountRepair;
import io.highwater.ledger.CreditEntry;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.LimitRepair;
import io.highwater.ledger.Repair;
import io.highwater.ledger.StockEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Checks that credit and stock totals equal the sums over their orders, and that the latest limit or count is stored.
/// If clean-up deletes old rows, the captured or shipped total may exceed the sum.
final class BalanceRules {
    private BalanceRules() {}

    static List<Finding> ofCustomer(Evidence evidence, boolean isCleanedUp) {
        var findings = new ArrayList<Finding>();
        var credit = evidence.entry(LedgerType.CREDITS);
        lostSetting(
                        evidence,
                        LedgerType.CREDITS,
                        "limit",
                        credit.map(CreditEntry::limitSetAt).orElse(Instant.EPOCH),
                        credit.map(CreditEntry::limitCents),
                        limit -> new LimitRepair(evidence.subject().key(), limit.value(), limit.at()))
                .ifPresent(findings::add);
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
        lostSetting(
                        evidence,
                        LedgerType.STOCK,
                        "count",
                        stock.map(StockEntry::countedAt).orElse(Instant.EPOCH),
                        stock.map(it -> it.onHand() + it.shipped()),
                        count -> new CountRepair(evidence.subject().key(), count.value(), count.at()))
                .ifPresent(findings::add);
        stock.ifPresent(it -> {
            unequal(LedgerType.STOCK, "pieces are reserved", it.reserved(), it.reservedInReservations(), false)
                    .ifPresent(findings::add);
            unequal(LedgerType.STOCK, "pieces are shipped", it.shipped(), it.shippedInReservations(), isCleanedUp)
                    .ifPresent(findings::add);
        });
        return findings;
    }

    /// Returns the timestamp of the item's stored count if a count in the log has, or may have, replaced it.
    static Optional<Instant> replacedCount(Evidence evidence) {
        var countedAt =
                evidence.entry(LedgerType.STOCK).map(StockEntry::countedAt).orElse(Instant.EPOCH);
        var history = new SettingHistory(evidence.settings());
        return Optional.of(countedAt).filter(it -> history.hasReplaced(it) || history.mayHaveReplaced(it));
    }

    /// @param value the stored limit or count; empty if there is no row
    private static <R extends Repair> Optional<Finding> lostSetting(
            Evidence evidence,
            LedgerType<?, R> ledger,
            String what,
            Instant setAt,
            Optional<Long> value,
            Function<Setting, R> repair) {
        var history = new SettingHistory(evidence.settings());
        var last = history.last().filter(it -> !value.equals(Optional.of(it.value())));
        if (history.hasReplaced(setAt)) {
            return last.map(it -> Finding.repairable(ledger, "its last %s is lost".formatted(what), repair.apply(it))
                    .expecting(Map.of(evidence.subject().key(), setAt)));
        }
        return last.filter(_ -> history.mayHaveReplaced(setAt))
                .map(it -> Finding.forOperator(
                        ledger,
                        "its last %s may be lost: the log has %s, set at %s".formatted(what, it.value(), it.at())));
    }

    private static Optional<Finding> unequal(
            LedgerType<?, ?> ledger, String what, long total, long sum, boolean mayBeMore) {
        return total == sum || (mayBeMore && total > sum)
                ? Optional.empty()
                : Optional.of(
                        Finding.forOperator(ledger, "%s %s, but the orders add up to %s".formatted(total, what, sum)));
    }
}
