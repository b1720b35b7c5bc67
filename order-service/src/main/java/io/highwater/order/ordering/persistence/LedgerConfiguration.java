package io.highwater.order.ordering.persistence;

import io.highwater.ledger.LedgerType;
import io.highwater.ledger.OrderEntry;
import io.highwater.ledger.OrderRepair;
import io.highwater.ledger.server.Ledger;
import io.highwater.order.ordering.OrderRepairService;
import io.highwater.outbox.housekeeping.Expiry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Declares the ledger through which `./highwater reconcile` reads and repairs orders.
@Configuration(proxyBeanMethods = false)
class LedgerConfiguration {
    private static final String ORDERS = """
        SELECT id AS key, id AS order_id, user_id, status, total_cents,
            cancel_event_id IS NOT NULL AS cancellation_requested,
            (SELECT coalesce(max(changed_at), 'epoch') FROM order_history WHERE order_id = id) AS changed_at,
            (SELECT coalesce(json_object_agg(sku, quantity), '{}') FROM order_line WHERE order_id = id) AS quantities
        FROM orders\
        """;

    @Bean
    Ledger<OrderEntry, OrderRepair> orderLedger(JdbcClient jdbc, Expiry orderExpiry, OrderRepairService repairs) {
        return new Ledger<>(
                LedgerType.ORDERS,
                selection -> selection.read(jdbc, ORDERS, "uuid", OrderEntry.class),
                orderExpiry::keptSince,
                (repair, _, _) -> repairs.handle(repair));
    }
}
