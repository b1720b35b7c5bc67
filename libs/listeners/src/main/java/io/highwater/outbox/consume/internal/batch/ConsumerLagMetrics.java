package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.retry.RetryQueues;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.MessageListenerContainer;

/// The gauges `highwater.consumer.lag` (records of a topic that this process has yet to handle, tagged with group and
/// topic) and `highwater.consumer.waiting` (the subset that has failed, or waits behind a failed record).
///
/// The Kafka client reports its lag only while it fetches, so during an outage the end offsets are queried.
///
/// Thread-safety: written by the consumer's thread and its workers, read by any thread.
public final class ConsumerLagMetrics {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private volatile Map<TopicPartition, Long> behindInOutage = Map.of();
    private volatile @Nullable Consumer<?, ?> paused;

    public void register(MessageListenerContainer container, RetryQueues retries, MeterRegistry meters) {
        var group = String.valueOf(container.getGroupId());
        Stream.ofNullable(container.getContainerProperties().getTopics())
                .flatMap(Arrays::stream)
                .forEach(topic -> {
                    Gauge.builder("highwater.consumer.lag", () -> behind(topic, container) + retries.lag(group, topic))
                            .tags("group", group, "topic", topic)
                            .register(meters);
                    Gauge.builder("highwater.consumer.waiting", () -> retries.size(group, topic))
                            .tags("group", group, "topic", topic)
                            .register(meters);
                });
    }

    void paused(Consumer<?, ?> consumer) {
        paused = consumer;
    }

    /// @param open the records that were fetched, and are neither handled nor in the retry queue
    void measure(List<? extends ConsumerRecord<?, ?>> open, Consumer<?, ?> consumer) {
        try {
            var behind = new HashMap<>(consumer.endOffsets(consumer.assignment(), TIMEOUT));
            behind.replaceAll((partition, end) -> end - consumer.position(partition, TIMEOUT));
            open.forEach(record -> behind.merge(
                    new TopicPartition(record.topic(), record.partition()), 1L, (count, one) -> count + one));
            behindInOutage = Map.copyOf(behind);
        } catch (KafkaException | IllegalStateException e) {
            // The broker is down too, or the partitions are lost. Keep the last measurement.
            return;
        }
    }

    boolean isPaused() {
        return paused != null;
    }

    boolean isPaused(Consumer<?, ?> consumer) {
        return consumer.equals(paused);
    }

    void goesOn() {
        paused = null;
        behindInOutage = Map.of();
    }

    private double behind(String topic, MessageListenerContainer container) {
        var measured = behindInOutage;
        if (paused != null && !measured.isEmpty()) {
            return measured.entrySet().stream()
                    .filter(each -> each.getKey().topic().equals(topic))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
        return container.metrics().values().stream()
                .flatMap(client -> client.entrySet().stream())
                .filter(metric -> metric.getKey().name().equals("records-lag")
                        && topic.equals(metric.getKey().tags().get("topic")))
                .mapToDouble(metric -> metric.getValue().metricValue() instanceof Double lag && !lag.isNaN() ? lag : 0)
                .sum();
    }
}
