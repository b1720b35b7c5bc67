package io.highwater.listeners.internal.poll;

import io.highwater.listeners.internal.queue.KeyQueue;
import io.highwater.listeners.internal.queue.Workers;
import io.highwater.listeners.internal.retry.FailureReporter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/// What one consumer reports to metrics and health.
///
/// Thread-safety: [#measureLagIfHeldUp] by the consumer's thread, the rest by any.
final class ConsumerStatus {
    private static final Duration MEASURE_PERIOD = Duration.ofSeconds(2);

    final String group;
    final Workers workers;
    private final Consumer<?, ?> consumer;
    private final FailureReporter failures;
    private volatile Map<TopicPartition, Long> unfetchedInOutage = Map.of();
    private volatile boolean isClosed;
    private long nextMeasureNs = System.nanoTime();

    ConsumerStatus(String group, Consumer<?, ?> consumer, Workers workers, FailureReporter failures) {
        this.group = group;
        this.consumer = consumer;
        this.workers = workers;
        this.failures = failures;
    }

    /// Queries the end offsets while an outage keeps the queue full. Kafka's client reports lag only as it fetches.
    void measureLagIfHeldUp() {
        if (!workers.read(queue -> queue.isHeldUp() && !queue.full().isEmpty())) {
            unfetchedInOutage = Map.of();
        } else if (System.nanoTime() - nextMeasureNs >= 0) {
            try {
                var unfetched = new HashMap<>(consumer.endOffsets(consumer.assignment(), MEASURE_PERIOD));
                unfetched.replaceAll((partition, end) -> end - consumer.position(partition, MEASURE_PERIOD));
                unfetchedInOutage = Map.copyOf(unfetched);
            } catch (TimeoutException | IllegalStateException e) {
                // The broker is down too, or the partitions are lost, so the last measurement stays.
            }
            nextMeasureNs = System.nanoTime() + MEASURE_PERIOD.toNanos();
        }
    }

    /// Returns the number of a topic's records that are not fetched, or not finished.
    double lag(String topic) {
        return unfetched(topic) + workers.read(queue -> queue.size(topic));
    }

    private double unfetched(String topic) {
        var measured = unfetchedInOutage;
        if (!measured.isEmpty()) {
            return measured.entrySet().stream()
                    .filter(each -> each.getKey().topic().equals(topic))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
        return consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("records-lag")
                        && topic.equals(metric.getKey().tags().get("topic")))
                .mapToDouble(metric -> metric.getValue().metricValue() instanceof Double lag && !lag.isNaN() ? lag : 0)
                .sum();
    }

    /// Describes the outage that records wait for, and the partitions whose failing records fill the queue.
    Stream<String> waitingFor() {
        return Stream.concat(
                workers.read(KeyQueue::outage).map(failures::describe).stream(),
                workers.read(KeyQueue::fullOfFailures).stream()
                        .map(partition ->
                                "retries of the group %s: failing records of %s fill highwater.listener.retry-buffer"
                                        .formatted(group, partition)));
    }

    void close() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }
}
