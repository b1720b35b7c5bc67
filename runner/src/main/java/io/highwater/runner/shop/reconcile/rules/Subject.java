package io.highwater.runner.shop.reconcile.rules;

import io.highwater.ledger.LedgerType;
import java.util.List;
import java.util.Locale;

/// The customer, item or order that a check applies to.
///
/// @param key the key of the subject's ledger entries
public record Subject(Kind kind, String key) {
    /// The type of a subject. Repairs are sorted by these names, so an item's count is repaired before its orders.
    public enum Kind {
        CUSTOMER,
        ITEM,
        ORDER;

        public List<LedgerType<?, ?>> ledgers() {
            return switch (this) {
                case CUSTOMER -> List.of(LedgerType.CREDITS);
                case ITEM -> List.of(LedgerType.STOCK);
                case ORDER ->
                    List.of(
                            LedgerType.ORDERS,
                            LedgerType.RESERVATIONS,
                            LedgerType.PAYMENTS,
                            LedgerType.ORDER_SAGAS,
                            LedgerType.RETURN_SAGAS);
            };
        }
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + key;
    }
}
