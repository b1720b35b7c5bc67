package io.highwater.outbox.consume;

import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.outage.Failure;
import io.highwater.outbox.outage.OutageLog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.listener.RetryListener;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.ExponentialBackOff;
import org.springframework.util.backoff.FixedBackOff;

/// What becomes of a record whose handling failed: waited for, tried again, or moved to [DeadLetters].
public final class DeliveryFailures {
    /// Suffix of the topic that takes what could not be handled.
    public static final String DEAD_LETTER_SUFFIX = "-dlt";

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryFailures.class);

    private DeliveryFailures() {}

    /// The error handler of all containers.
    ///
    /// @param attempts how often a message is handed to a defective handler before it is a dead letter
    public static DefaultErrorHandler errorHandler(KafkaOperations<?, ?> deadLetters, int attempts, OutageLog outages) {
        return errorHandler(deadLetters, attempts, outages, Metrics.globalRegistry);
    }

    /// @param meters counts in `highwater.consumer.dead.letters` the dead letters, by topic
    static DefaultErrorHandler errorHandler(
            KafkaOperations<?, ?> deadLetters, int attempts, OutageLog outages, MeterRegistry meters) {
        var handler = new DefaultErrorHandler(new DeadLetters(deadLetters));
        handler.setBackOffFunction((_, thrown) -> backOff(causeOf(thrown), attempts));
        handler.setRetryListeners(new Reporter(outages, meters));
        handler.setSeekAfterError(false); // Keeps what was read, instead of reading it again for each attempt.
        // Reported by the listener above, once; the container would add a stack trace for every attempt.
        handler.setLogLevel(KafkaException.Level.DEBUG);
        return handler;
    }

    /// What a handler threw, without what the container has put around it.
    static Throwable causeOf(@Nullable Throwable thrown) {
        return switch (thrown) {
            case ListenerExecutionFailedException container
            when container.getCause() != null -> causeOf(container.getCause());
            case BatchListenerFailedException batch when batch.getCause() != null -> causeOf(batch.getCause());
            case null -> new IllegalStateException("no cause was given");
            default -> thrown;
        };
    }

    private static BackOff backOff(Throwable thrown, int attempts) {
        if (isUndecodable(thrown)) {
            return new FixedBackOff(0, 0);
        }
        var backOff = new ExponentialBackOff(200, 2);
        backOff.setMaxInterval(5_000);
        if (Failure.of(thrown) == Failure.DEFECT) {
            backOff.setMaxAttempts(attempts - 1L);
        }
        return backOff;
    }

    /// Whether another transaction was in the way: a deadlock, say.
    static boolean isContention(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConcurrencyFailureException) {
                return true;
            }
        }
        return false;
    }

    static boolean isUndecodable(Throwable thrown) {
        return thrown instanceof UndecodableMessageException
                || thrown.getCause() instanceof UndecodableMessageException;
    }

    /// Tells the person on call what the error handler decided.
    private record Reporter(OutageLog outages, MeterRegistry meters) implements RetryListener {
        @Override
        public void failedDelivery(ConsumerRecord<?, ?> message, @Nullable Exception thrown, int attempt) {
            var cause = rootOf(causeOf(thrown));
            if (isContention(cause)) {
                return;
            }
            if (Failure.of(causeOf(thrown)) == Failure.INFRASTRUCTURE) {
                outages.down(String.valueOf(cause));
            } else if (!isUndecodable(causeOf(thrown))) {
                LOG.atWarn()
                        .addKeyValue("message", position(message))
                        .addKeyValue("attempt", attempt)
                        .setCause(cause)
                        .log("handling a message failed");
            }
        }

        @Override
        public void recovered(ConsumerRecord<?, ?> message, @Nullable Exception thrown) {
            meters.counter("highwater.consumer.dead.letters", "topic", message.topic())
                    .increment();
            LOG.atError()
                    .addKeyValue("message", position(message))
                    .addKeyValue("error", String.valueOf(rootOf(causeOf(thrown))))
                    .log("moved a message to {}{}", message.topic(), DEAD_LETTER_SUFFIX);
        }

        @Override
        public void recoveryFailed(ConsumerRecord<?, ?> message, @Nullable Exception original, Exception failure) {
            LOG.atWarn()
                    .addKeyValue("message", position(message))
                    .addKeyValue("error", String.valueOf(rootOf(failure)))
                    .log("could not write to {}{}, will try again", message.topic(), DEAD_LETTER_SUFFIX);
        }

        private static String position(ConsumerRecord<?, ?> message) {
            return message.topic() + "-" + message.partition() + "@" + message.offset();
        }

        private static Throwable rootOf(Throwable thrown) {
            return thrown.getCause() == null ? thrown : rootOf(thrown.getCause());
        }
    }
}
