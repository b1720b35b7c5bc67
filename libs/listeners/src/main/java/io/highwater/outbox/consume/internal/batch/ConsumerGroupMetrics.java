package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.retry.RetryQueues;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// The gauges of a consumer group, which several listeners may share: `highwater.consumer.running.keys` (keys that
/// workers are handling) and `highwater.consumer.paused` (1 while a listener waits for the end of an outage).
///
/// Thread-safety: any thread.
public final class ConsumerGroupMetrics {
    private final Map<String, List<ConsumerLagMetrics>> listenersByGroup = new ConcurrentHashMap<>();

    public void add(String group, ConsumerLagMetrics listener, RetryQueues retries, MeterRegistry meters) {
        listenersByGroup
                .computeIfAbsent(group, name -> register(name, retries, meters))
                .add(listener);
    }

    private static List<ConsumerLagMetrics> register(String group, RetryQueues retries, MeterRegistry meters) {
        var listeners = new CopyOnWriteArrayList<ConsumerLagMetrics>();
        Gauge.builder("highwater.consumer.running.keys", () -> retries.running(group))
                .tag("group", group)
                .register(meters);
        Gauge.builder(
                        "highwater.consumer.paused",
                        () -> listeners.stream().anyMatch(ConsumerLagMetrics::isPaused) ? 1 : 0)
                .tag("group", group)
                .register(meters);
        return listeners;
    }
}
