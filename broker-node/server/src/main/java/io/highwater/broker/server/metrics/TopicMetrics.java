package io.highwater.broker.server.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;

/// Produce and fetch metrics, per topic and in total. As in Kafka, a request counts once for each of its partitions.
///
/// Thread-safety: any thread may count.
public final class TopicMetrics {
    /// The maximum of topics with their own metrics. Further topics count only in the totals.
    private static final int MAX_TOPICS = 1_000;

    private final Map<String, Traffic> topics = new ConcurrentHashMap<>();
    private final Traffic all = new Traffic();
    private final Traffic unlisted = new Traffic();
    private final Predicate<String> exists;

    /// @param exists tests whether a topic exists, since clients can request any name
    public TopicMetrics(MetricRegistry registry, Predicate<String> exists) {
        this.exists = exists;
        registry.kafka(this::read);
    }

    public void produced(String topic, int bytes, int records, boolean failed) {
        all.produced(bytes, records, failed);
        of(topic).produced(bytes, records, failed);
    }

    public void fetched(String topic, long bytes, boolean failed) {
        all.fetched(bytes, failed);
        of(topic).fetched(bytes, failed);
    }

    private Traffic of(String topic) {
        Traffic known = topics.get(topic);
        if (known != null) {
            return known;
        }
        return topics.size() < MAX_TOPICS && exists.test(topic)
                ? topics.computeIfAbsent(topic, _ -> new Traffic())
                : unlisted;
    }

    private List<KafkaMetric> read() {
        topics.keySet().removeIf(exists.negate());
        var metrics = new ArrayList<>(all.read(TopicMetrics::name));
        topics.forEach((topic, traffic) ->
                metrics.addAll(traffic.read(name -> name(name).tag("topic", topic))));
        return metrics;
    }

    private static KafkaName name(String name) {
        return new KafkaName("kafka.server", "BrokerTopicMetrics", name);
    }

    private static final class Traffic {
        private final LongAdder bytesIn = new LongAdder();
        private final LongAdder bytesOut = new LongAdder();
        private final LongAdder recordsIn = new LongAdder();
        private final LongAdder produces = new LongAdder();
        private final LongAdder failedProduces = new LongAdder();
        private final LongAdder fetches = new LongAdder();
        private final LongAdder failedFetches = new LongAdder();

        void produced(int bytes, int records, boolean failed) {
            produces.increment();
            if (failed) {
                failedProduces.increment();
            } else {
                bytesIn.add(bytes);
                recordsIn.add(records);
            }
        }

        void fetched(long bytes, boolean failed) {
            fetches.increment();
            if (failed) {
                failedFetches.increment();
            } else {
                bytesOut.add(bytes);
            }
        }

        List<KafkaMetric> read(Function<String, KafkaName> name) {
            return List.of(
                    new KafkaMetric.Meter(name.apply("BytesInPerSec"), bytesIn.sum()),
                    new KafkaMetric.Meter(name.apply("BytesOutPerSec"), bytesOut.sum()),
                    new KafkaMetric.Meter(name.apply("MessagesInPerSec"), recordsIn.sum()),
                    new KafkaMetric.Meter(name.apply("TotalProduceRequestsPerSec"), produces.sum()),
                    new KafkaMetric.Meter(name.apply("FailedProduceRequestsPerSec"), failedProduces.sum()),
                    new KafkaMetric.Meter(name.apply("TotalFetchRequestsPerSec"), fetches.sum()),
                    new KafkaMetric.Meter(name.apply("FailedFetchRequestsPerSec"), failedFetches.sum()));
        }
    }
}
