package io.highwater.broker.server.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;

/// Request counts, latencies and errors by API.
public final class RequestMetrics {
    private final Map<String, Timings> requests = new ConcurrentHashMap<>();
    private final Map<Failure, LongAdder> errors = new ConcurrentHashMap<>();
    private final Timings consumerFetches = new Timings(System.nanoTime());
    private final Timings followerFetches = new Timings(System.nanoTime());

    private record Failure(String api, String code) {}

    public RequestMetrics(MetricRegistry registry) {
        registry.counters("highwater_requests_total", "Requests by API.", () -> byApi(Timings::count));
        registry.counters(
                "highwater_request_seconds_total",
                "Time from a request to its answer, by API, waiting included.",
                () -> byApi(Timings::seconds));
        registry.counters("highwater_request_errors_total", "Errors answered, by API and code.", this::errors);
        registry.kafka(this::asKafka);
    }

    /// Records a completed request and its duration.
    public void answered(String api, long tookNanos) {
        Timings known = requests.get(api);
        (known != null ? known : requests.computeIfAbsent(api, _ -> new Timings(System.nanoTime()))).record(tookNanos);
    }

    /// Records a fetch in addition to [#answered], because Kafka reports follower and consumer fetches separately.
    public void fetchAnswered(boolean isFollower, long tookNanos) {
        (isFollower ? followerFetches : consumerFetches).record(tookNanos);
    }

    /// Counts an error code in a response, whether top-level or for a single entry.
    public void error(String api, String code) {
        errors.computeIfAbsent(new Failure(api, code), _ -> new LongAdder()).increment();
    }

    private List<Sample> byApi(ToDoubleFunction<Timings> value) {
        var samples = new ArrayList<Sample>();
        new TreeMap<>(requests)
                .forEach((api, timings) ->
                        samples.add(new Sample(Sample.label("api", api), value.applyAsDouble(timings))));
        return samples;
    }

    private List<Sample> errors() {
        var samples = new ArrayList<Sample>();
        errors.forEach((failure, count) -> samples.add(new Sample(
                Sample.label("api", failure.api) + "," + Sample.label("error", failure.code), count.doubleValue())));
        samples.sort(Comparator.comparing(Sample::labels));
        return samples;
    }

    private List<KafkaMetric> asKafka() {
        long nowNs = System.nanoTime();
        var all = new TreeMap<>(requests);
        all.putIfAbsent("Produce", new Timings(nowNs));
        all.put("FetchConsumer", consumerFetches);
        all.put("FetchFollower", followerFetches);
        var metrics = new ArrayList<KafkaMetric>();
        all.forEach((api, timings) -> {
            metrics.add(new KafkaMetric.Meter(name("RequestsPerSec", api), timings.count()));
            metrics.add(timings.read(name("TotalTimeMs", api), nowNs));
        });
        errors.forEach((failure, count) -> metrics.add(
                new KafkaMetric.Meter(name("ErrorsPerSec", failure.api).tag("error", failure.code), count.sum())));
        return metrics;
    }

    private static KafkaName name(String name, String api) {
        return new KafkaName("kafka.network", "RequestMetrics", name).tag("request", api);
    }
}
