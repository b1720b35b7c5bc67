package io.highwater.broker.server.metrics;

import java.util.concurrent.atomic.LongAdder;

/// Counts the outcomes of the transactions that this node coordinates. Thread-safety: any thread.
public final class TransactionMetrics {
    private final LongAdder committed;
    private final LongAdder aborted;
    private final LongAdder timedOut;

    public TransactionMetrics(MetricRegistry registry) {
        committed = registry.counter("highwater_transactions_committed_total", "Transactions that were committed.");
        aborted = registry.counter("highwater_transactions_aborted_total", "Transactions that were aborted.");
        timedOut = registry.counter(
                "highwater_transactions_timed_out_total", "Transactions that their producer did not end in time.");
    }

    public void ended(boolean commits) {
        (commits ? committed : aborted).increment();
    }

    public void timedOut() {
        timedOut.increment();
    }
}
