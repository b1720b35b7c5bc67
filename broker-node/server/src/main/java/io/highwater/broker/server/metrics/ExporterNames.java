package io.highwater.broker.server.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Maps Kafka's MBean names to Prometheus names, as the JMX exporter does with the rules for Strimzi's dashboards:
/// `kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec` is `kafka_server_brokertopicmetrics_bytesin_total`.
final class ExporterNames {
    private final Map<String, Family> families = new LinkedHashMap<>();

    private ExporterNames() {}

    static Collection<Family> of(List<KafkaMetric> metrics) {
        var names = new ExporterNames();
        metrics.forEach(names::add);
        return names.families.values();
    }

    private void add(KafkaMetric metric) {
        KafkaName name = metric.name();
        switch (metric) {
            case KafkaMetric.Gauge gauge -> add(name, "", "gauge", gauge.value().doubleValue());
            case KafkaMetric.Meter meter -> add(name, "_total", "counter", (double) meter.count());
            case KafkaMetric.TimeShare share -> add(name, "", "gauge", share.recent());
            case KafkaMetric.Times times -> {
                add(name, "_count", "untyped", (double) times.count());
                times.percentilesMs()
                        .forEach((digits, ms) -> add(name.tag("quantile", "0." + digits), "", "gauge", ms));
            }
        }
    }

    private void add(KafkaName name, String suffix, String type, double value) {
        String last = name.name().replace("PerSec", "").replace("Percent", "_percent");
        String exported = String.join("_", name.domain().replace('.', '_'), name.type(), last + suffix)
                .toLowerCase(Locale.ROOT);
        String labels = name.tags().stream()
                .map(tag -> Sample.label(tag.getKey(), tag.getValue()))
                .collect(Collectors.joining(","));
        families.computeIfAbsent(exported, _ -> new Family(exported, type, name.stem(), new ArrayList<>()))
                .samples()
                .add(new Sample(labels, value));
    }
}
