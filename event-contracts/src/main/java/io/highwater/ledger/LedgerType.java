package io.highwater.ledger;

import java.util.List;
import java.util.Optional;

/// One of the shop's ledgers, which its service exposes at `/ledgers/{name}`.
public record LedgerType<E extends Entry, R extends Repair>(
        String service, String name, Class<E> entry, Class<R> repair) {
    public static final LedgerType<OrderEntry, OrderRepair> ORDERS =
            new LedgerType<>("order-service", "orders", OrderEntry.class, OrderRepair.class);
    public static final LedgerType<SagaEntry, SagaRepair> ORDER_SAGAS =
            new LedgerType<>("saga-orchestrator", "order-sagas", SagaEntry.class, SagaRepair.class);
    public static final LedgerType<SagaEntry, SagaRepair> RETURN_SAGAS =
            new LedgerType<>("saga-orchestrator", "return-sagas", SagaEntry.class, SagaRepair.class);
    public static final LedgerType<PaymentEntry, PaymentRepair> PAYMENTS =
            new LedgerType<>("payment-service", "payments", PaymentEntry.class, PaymentRepair.class);
    public static final LedgerType<CreditEntry, LimitRepair> CREDITS =
            new LedgerType<>("payment-service", "credits", CreditEntry.class, LimitRepair.class);
    public static final LedgerType<ReservationEntry, ReservationRepair> RESERVATIONS =
            new LedgerType<>("inventory-service", "reservations", ReservationEntry.class, ReservationRepair.class);
    public static final LedgerType<StockEntry, CountRepair> STOCK =
            new LedgerType<>("inventory-service", "stock", StockEntry.class, CountRepair.class);

    public static final List<LedgerType<?, ?>> ALL =
            List.of(ORDERS, ORDER_SAGAS, RETURN_SAGAS, PAYMENTS, CREDITS, RESERVATIONS, STOCK);

    public static Optional<LedgerType<?, ?>> named(String name) {
        return ALL.stream().filter(type -> type.name.equals(name)).findAny();
    }
}
