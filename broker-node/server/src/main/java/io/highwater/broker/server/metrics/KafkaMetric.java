package io.highwater.broker.server.metrics;

import java.util.Map;

/// One reading of a metric that Apache Kafka also has. It is exposed as an MBean and in Prometheus format.
public sealed interface KafkaMetric {
    KafkaName name();

    record Gauge(KafkaName name, Number value) implements KafkaMetric {}

    /// A count since startup, from which rates are derived.
    record Meter(KafkaName name, long count) implements KafkaMetric {}

    /// Time spent in some state.
    ///
    /// @param nanos the total since startup
    /// @param recent the fraction of the time since the previous reading, from 0 to 1
    record TimeShare(KafkaName name, long nanos, double recent) implements KafkaMetric {}

    /// A distribution of durations.
    ///
    /// @param percentilesMs recent percentiles, keyed by the digits after "0.": `999` is the quantile 0.999
    record Times(KafkaName name, long count, double meanMs, double maxMs, Map<String, Double> percentilesMs)
            implements KafkaMetric {}
}
