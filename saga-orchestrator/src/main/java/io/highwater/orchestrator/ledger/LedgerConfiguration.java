package io.highwater.orchestrator.ledger;

import io.highwater.ledger.LedgerType;
import io.highwater.ledger.SagaEntry;
import io.highwater.ledger.SagaRepair;
import io.highwater.ledger.server.Ledger;
import io.highwater.ledger.server.Selection;
import io.highwater.orchestrator.order.OrderSaga;
import io.highwater.orchestrator.order.ReturnSaga;
import io.highwater.orchestrator.order.SagaRepairService;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.saga.SagaErased;
import io.highwater.saga.SagaRecovery;
import io.highwater.saga.Sagas;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.store.SagaViews;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Declares the ledgers through which `./highwater reconcile` reads and repairs the sagas of orders and returns.
@Configuration(proxyBeanMethods = false)
class LedgerConfiguration {
    private final JdbcClient jdbc;
    private final SagaViews views;
    private final Expiry expiry;

    LedgerConfiguration(JdbcClient jdbc, SagaViews views, Expiry highwaterSagaExpiry) {
        this.jdbc = jdbc;
        this.views = views;
        this.expiry = highwaterSagaExpiry;
    }

    @Bean
    Ledger<SagaEntry, SagaRepair> orderSagaLedger(Sagas sagas, SagaRecovery recovery) {
        return new Ledger<>(
                LedgerType.ORDER_SAGAS,
                selection -> read(OrderSaga.TYPE, selection),
                expiry::keptSince,
                new SagaRepairService(sagas, views, recovery)::ofOrder);
    }

    @Bean
    Ledger<SagaEntry, SagaRepair> returnSagaLedger(Sagas sagas, SagaRecovery recovery) {
        return new Ledger<>(
                LedgerType.RETURN_SAGAS,
                selection -> read(ReturnSaga.TYPE, selection),
                expiry::keptSince,
                new SagaRepairService(sagas, views, recovery)::ofReturn);
    }

    /// Keeps an erased saga in the ledger, without its data.
    @EventListener
    void on(SagaErased saga) {
        jdbc.sql("INSERT INTO erased_saga VALUES (:type, :businessKey, :sagaId) ON CONFLICT DO NOTHING")
                .paramSource(saga)
                .update();
    }

    private List<SagaEntry> read(String type, Selection selection) {
        // These columns suffice for a finished saga, which nearly all are. The others are loaded below.
        // With a condition inside the union, PostgreSQL would sort all sagas for each page.
        var query = """
            SELECT business_key AS key, business_key AS order_id, saga_id, status AS state, step,
                status = 'REJECTED' AS failed, '[]'::json AS awaited_commands
            FROM (SELECT type, business_key, saga_id, status, step FROM saga_instance
                UNION ALL SELECT type, business_key, saga_id, '%2$s'::varchar, ''::varchar FROM erased_saga) saga
            WHERE type = '%1$s' AND (status <> '%2$s'
                OR NOT EXISTS (SELECT FROM saga_instance WHERE type = saga.type AND business_key = saga.business_key))\
            """.formatted(type, SagaEntry.ERASED);
        return selection.read(jdbc, query, "text", SagaEntry.class).stream()
                .map(row -> row.state().equals(SagaEntry.ERASED)
                                || SagaStatus.valueOf(row.state()).isFinal()
                        ? row
                        : views.get(type, row.key())
                                .map(SagaRepairService::entryOf)
                                .orElse(row))
                .toList();
    }
}
