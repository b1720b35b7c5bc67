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

/// Commits the positions of a consumer that has nothing to do. A container commits the offset after the last record,
/// and the marker of its transaction lies behind that: every tool would show a lag for ever. Spring's `fixTxOffsets`
/// would double the commits of a busy consumer, and misses a marker that comes with a later poll. The container of a
/// [ConcurrentConsumer] is also idle while its workers finish what it has read.
///
/// Thread-safety: each consumer's own thread publishes its events.
public final class IdleOffsetCommitter implements ApplicationEventPublisher {
    /// The former owner of a partition may finish a slow batch later, and commit an older offset.
    private static final Duration REPEAT_PERIOD = Duration.ofSeconds(30);

    private final @Nullable ApplicationEventPublisher application;
    private final BatchListener batches;
    private final Map<String, Commit> committed = new ConcurrentHashMap<>();

    private IdleOffsetCommitter(@Nullable ApplicationEventPublisher application, BatchListener batches) {
        this.batches = batches;
        this.application = application;
    }

    /// Makes the container publish its idle events soon.
    ///
    /// @param commitPeriod the container's own commits must be over when it is idle, or they would go back
    public static void configure(ContainerProperties properties, Duration commitPeriod) {
        properties.setPollTimeout(commitPeriod.toMillis());
        properties.setIdleEventInterval(commitPeriod.multipliedBy(2).toMillis());
    }

    /// @param batches is also told of an idle consumer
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
                    return; // Applications take the event for the end of a backlog.
                }
            } else if (!idle.isPaused() && consumer.paused().isEmpty()) {
                // A consumer is paused while its container keeps records that have failed.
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
