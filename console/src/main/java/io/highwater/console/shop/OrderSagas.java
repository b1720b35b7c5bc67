package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import io.highwater.console.saga.Saga;
import io.highwater.console.saga.SagaClient;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Finds the sagas of orders in the orchestrator.
@Component
public final class OrderSagas {
    private final SagaClient sagas;

    OrderSagas(SagaClient sagas) {
        this.sagas = sagas;
    }

    /// Returns an order's sagas, oldest first: the order saga, then the return saga.
    public List<Saga> ofOrder(Operator operator, UUID orderId) {
        return sagas.find(operator, Shop.SAGAS, Map.of("orderId", orderId))
                .items()
                .reversed();
    }

    public boolean existsFor(Operator operator, UUID orderId) {
        return !sagas.list(operator, Shop.SAGAS, Map.of("orderId", orderId), 1)
                .items()
                .isEmpty();
    }
}
