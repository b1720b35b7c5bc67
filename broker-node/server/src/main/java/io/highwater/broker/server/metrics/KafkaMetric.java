package io.highwater.broker.server.metrics;

import java.util.Map;

/// One reading of a metric that Apache Kafka has, too. It is shown as an MBean and as Prometheus text.
public sealed interface KafkaMetric {
    KafkaName name();

    /// A number that goes up and down.
    record Gauge(KafkaName name, Number value) implements KafkaMetric {}

    /// A count since the start, from which rates follow.
    record Meter(KafkaName name, long count) implements KafkaMetric {}

    /// Time spent in some state.
    ///
    /// @param nanos  since the start
    /// @param recent its share of the time since the reading before, from 0 to 1
    record TimeShare(KafkaName name, long nanos, double recent) implements KafkaMetric {}

    /// How long something took.
    ///
    /// @param percentilesMs of recent occurrences, by the digits after "0.": `999` is the quantile 0.999
    record Times(KafkaName name, long count, double meanMs, double maxMs, Map<String, Double> percentilesMs)
            implements KafkaMetric {}
}
