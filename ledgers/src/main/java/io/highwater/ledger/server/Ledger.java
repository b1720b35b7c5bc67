package io.highwater.ledger.server;

import io.highwater.ledger.Entry;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.Repair;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/// One ledger of this service. Declare it as a bean.
///
/// @param reader reads the selected entries, each as a consistent snapshot
/// @param keptSince see [io.highwater.ledger.LedgerPage#keptSince]
public record Ledger<E extends Entry, R extends Repair>(
        LedgerType<E, R> type, Function<Selection, List<E>> reader, Supplier<Instant> keptSince, Repairer<R> repairer) {
    /// Applies a repair, in the transaction that writes the audit entry.
    @FunctionalInterface
    public interface Repairer<R> {
        /// @return false if the repair changed nothing
        /// @throws io.highwater.ledger.RepairRefusedException if the repair conflicts with the stored state
        boolean apply(R repair, String operator, String reason);

        /// Applies a repair like [#apply(Object, String, String)], given the expected row versions.
        ///
        /// @param expectedSetAt the time of each customer's limit or item's count, unless set again since
        default boolean apply(R repair, Map<String, Instant> expectedSetAt, String operator, String reason) {
            return apply(repair, operator, reason);
        }

        /// Creates a repairer from a function of the repair and its `expectedSetAt`.
        static <R> Repairer<R> expecting(BiPredicate<R, Map<String, Instant>> repairs) {
            return new Repairer<>() {
                @Override
                public boolean apply(R repair, String operator, String reason) {
                    return repairs.test(repair, Map.of());
                }

                @Override
                public boolean apply(R repair, Map<String, Instant> expectedSetAt, String operator, String reason) {
                    return repairs.test(repair, expectedSetAt);
                }
            };
        }
    }
}
