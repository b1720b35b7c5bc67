package io.highwater.saga.benchmarks.engine;

import io.highwater.saga.benchmarks.shop.PlacedOrder;
import io.highwater.saga.benchmarks.shop.SagaStarter;
import io.highwater.saga.benchmarks.shop.Shop;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Runs the five steps as consecutive local transactions. A crash would leave orders unfinished.
@Component
@Profile("no_engine")
class NoEngine implements SagaStarter {
    private final Shop shop;

    NoEngine(Shop shop) {
        this.shop = shop;
    }

    @Override
    public void start(PlacedOrder order) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                Thread.startVirtualThread(() -> runSteps(order));
            }
        });
    }

    private void runSteps(PlacedOrder order) {
        shop.reserve(order);
        shop.authorize(order);
        shop.capture(order);
        shop.confirm(order);
        shop.ship(order);
    }
}
