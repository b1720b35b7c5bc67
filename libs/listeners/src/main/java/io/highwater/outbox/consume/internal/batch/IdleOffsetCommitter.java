package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.retry.ConcurrentConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.kafka.event.ConsumerStoppingEvent;
import org.springframework.kafka.event.ListenerContainerIdleEvent;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;

/// Commits the positions of an idle consumer. A container commits the offset after the last record, but a transaction
/// marker follows that record, so every tool would show a permanent lag. Spring's `fixTxOffsets` would double the
/// commits of a busy consumer, and misses a marker that arrives in a later poll. The container of a
/// [ConcurrentConsumer] is also idle while its workers finish the fetched records.
///
/// Thread-safety: each consumer's own thread publishes its events.
public final class IdleOffsetCommitter implements ApplicationEventPublisher {
    /// Interval for repeating a commit, as a partition's former owner may still commit an older offset.
    private static final Duration REPEAT_PERIOD = Duration.ofSeconds(30);

    private final @Nullable ApplicationEventPublisher application;
    private final BatchListener batches;
    private final Map<String, Commit> committed = new ConcurrentHashMap<>();

    private IdleOffsetCommitter(@Nullable ApplicationEventPublisher application, BatchListener batches) {
        this.batches = batches;
        this.application = application;
    }

    /// Shortens the container's poll timeout and idle event interval.
    ///
    /// @param commitPeriod the container's commit interval. A commit after the idle event would rewind the offsets
    public static void configure(ContainerProperties properties, Duration commitPeriod) {
        properties.setPollTimeout(commitPeriod.toMillis());
        properties.setIdleEventInterval(commitPeriod.multipliedBy(2).toMillis());
    }

    /// @param batches the listener to notify when a consumer is idle
    public static void commitFor(ConcurrentMessageListenerContainer<?, ?> container, BatchListener batches) {
        container.setApplicationEventPublisher(
                new IdleOffsetCommitter(container.getApplicationEventPublisher(), batches));
    }

    @Override
    public void publishEvent(Object event) {
        if (event instanceof ConsumerStoppingEvent stopping
                && stopping.getConsumer() instanceof ConcurrentConsumer concurrent) {
            concurrent.stopWorkers();
        }
        if (event instanceof ListenerContainerIdleEvent idle) {
            var consumer = idle.getConsumer();
            if (consumer instanceof ConcurrentConsumer concurrent) {
                commit(idle, concurrent.finishedOffsets());
                batches.onIdle(consumer);
                if (concurrent.isBusy()) {
                    return; // Applications treat the idle event as the end of a backlog.
                }
            } else if (!idle.isPaused() && consumer.paused().isEmpty()) {
                // A consumer is paused while its container retains failed records.
                positionsOf(consumer).ifPresent(positions -> commit(idle, positions));
                batches.onIdle(consumer);
            }
        }
        if (application != null) {
            application.publishEvent(event);
        }
    }

    private record Commit(Map<TopicPartition, OffsetAndMetadata> positions, long period) {}

    private static Optional<Map<TopicPartition, OffsetAndMetadata>> positionsOf(Consumer<?, ?> consumer) {
        var positions = new HashMap<TopicPartition, OffsetAndMetadata>();
        try {
            for (var partition : consumer.assignment()) {
                positions.put(partition, new OffsetAndMetadata(consumer.position(partition, Duration.ZERO)));
            }
            return Optional.of(positions);
        } catch (TimeoutException | IllegalStateException e) {
            // A position is still being looked up, or its partition was just lost. The next event comes soon.
            return Optional.empty();
        }
    }

    private void commit(ListenerContainerIdleEvent idle, Map<TopicPartition, OffsetAndMetadata> positions) {
        var listener = idle.getListenerId();
        var commit = new Commit(positions, idle.getIdleTime() / REPEAT_PERIOD.toMillis());
        if (!commit.equals(committed.put(listener, commit))) {
            idle.getConsumer().commitAsync(positions, (offsets, failure) -> {
                if (failure != null) {
                    committed.remove(listener);
                }
            });
        }
    }
}
