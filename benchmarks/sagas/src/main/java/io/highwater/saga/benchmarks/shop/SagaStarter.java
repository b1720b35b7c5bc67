package io.highwater.saga.benchmarks.shop;

/// Starts the steps of an order, in the transaction that inserts it.
public interface SagaStarter {
    void start(PlacedOrder order);
}
