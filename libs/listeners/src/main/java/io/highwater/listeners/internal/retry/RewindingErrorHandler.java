package io.highwater.listeners.internal.retry;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.springframework.kafka.listener.ConsumerAwareRecordRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.backoff.BackOff;

/// spring-kafka's error handler, which does not skip a poll that the container has dropped.
///
/// Thread-safety: each consumer's own thread.
final class RewindingErrorHandler extends DefaultErrorHandler {
    /// Timeout for offset queries. It is short, so that a container can stop while the broker is down.
    private static final Duration LOOK_UP_TIMEOUT = Duration.ofSeconds(2);

    RewindingErrorHandler(ConsumerAwareRecordRecoverer recoverer, BackOff backOff) {
        super(recoverer, backOff);
    }

    /// Rewinds to the committed offsets. The container drops a poll if an interceptor throws before a Kafka
    /// transaction, or if the commit between poll and listener is aborted, which follows a rebalance.
    @Override
    public void handleOtherException(
            Exception thrown, Consumer<?, ?> consumer, MessageListenerContainer container, boolean batchListener) {
        var rewound = false;
        while (!rewound && container.isRunning()) {
            rewound = seekToCommitted(consumer);
        }
        super.handleOtherException(thrown, consumer, container, batchListener);
    }

    /// Seeks to the committed offsets. Returns false if the broker does not respond, or partitions were lost.
    private static boolean seekToCommitted(Consumer<?, ?> consumer) {
        try {
            var committed = consumer.committed(consumer.assignment(), LOOK_UP_TIMEOUT);
            for (var partition : consumer.assignment()) {
                var offset = committed.get(partition);
                if (offset == null) {
                    consumer.seekToBeginning(List.of(partition)); // No other offset is sure to lose no record.
                } else {
                    consumer.seek(partition, offset);
                }
            }
            return true;
        } catch (TimeoutException | WakeupException | IllegalStateException e) {
            return false;
        }
    }
}
