package io.highwater.broker.server.metrics;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// Metrics of ISR shrinks and expansions.
public final class ReplicationMetrics {
    private final LongAdder shrinks;
    private final LongAdder expands;

    public ReplicationMetrics(MetricRegistry registry) {
        shrinks = registry.counter(
                "highwater_isr_shrinks_total", "Replicas that fell out of sync with a partition led by this node.");
        expands = registry.counter(
                "highwater_isr_expands_total", "Replicas that came into sync with a partition led by this node.");
        registry.kafka(() -> List.of(
                new KafkaMetric.Meter(
                        new KafkaName("kafka.server", "ReplicaManager", "IsrShrinksPerSec"), shrinks.sum()),
                new KafkaMetric.Meter(
                        new KafkaName("kafka.server", "ReplicaManager", "IsrExpandsPerSec"), expands.sum())));
    }

    /// Records how many replicas left and joined a partition's ISR.
    public void inSyncChanged(int left, int joined) {
        shrinks.add(left);
        expands.add(joined);
    }
}
