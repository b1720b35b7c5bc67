package io.highwater.broker.server.metrics;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// Holds all metrics of a node and renders them in Prometheus format. Updating a counter costs one addition; all other
/// work is done during the scrape.
///
/// Thread-safety: any thread may count, register and read.
public final class MetricRegistry {
    private final List<Supplier<List<Family>>> families = new CopyOnWriteArrayList<>();
    private final List<Supplier<List<KafkaMetric>>> kafka = new CopyOnWriteArrayList<>();

    public LongAdder counter(String name, String help) {
        var counter = new LongAdder();
        register(name, "counter", help, () -> List.of(Sample.of((double) counter.sum())));
        return counter;
    }

    /// Registers a counter with labelled samples.
    public void counters(String name, String help, Supplier<List<Sample>> samples) {
        register(name, "counter", help, samples);
    }

    /// Registers a gauge. The supplier is called for each scrape on the HTTP request's thread, so it must be
    /// thread-safe.
    public void gauge(String name, String help, Supplier<List<Sample>> samples) {
        register(name, "gauge", help, samples);
    }

    /// Registers a histogram of durations.
    public Histogram histogram(String name, String help) {
        var histogram = new Histogram();
        register(name, "histogram", help, histogram::samples);
        return histogram;
    }

    /// Registers several metrics that are read together.
    public void families(Supplier<List<Family>> reading) {
        families.add(reading);
    }

    /// Registers metrics with Apache Kafka's names, for Prometheus and for [MBeans].
    public void kafka(Supplier<List<KafkaMetric>> reading) {
        kafka.add(reading);
    }

    /// Renders all metrics in the Prometheus text format.
    public String prometheus() {
        var page = new StringBuilder(8192);
        families.forEach(reading -> read(reading).forEach(family -> family.appendTo(page)));
        ExporterNames.of(kafkaMetrics()).forEach(family -> family.appendTo(page));
        return page.toString();
    }

    List<KafkaMetric> kafkaMetrics() {
        return kafka.stream().flatMap(reading -> read(reading).stream()).toList();
    }

    private void register(String name, String type, String help, Supplier<List<Sample>> samples) {
        families.add(() -> List.of(new Family(name, type, help, read(samples))));
    }

    /// Returns no samples if a reading fails, so that a component that has not started does not fail the scrape.
    private static <T> List<T> read(Supplier<List<T>> reading) {
        try {
            return List.copyOf(reading.get());
        } catch (RuntimeException _) {
            return List.of();
        }
    }
}
