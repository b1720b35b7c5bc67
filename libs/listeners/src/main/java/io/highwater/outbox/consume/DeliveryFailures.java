package io.highwater.outbox.consume;

import io.highwater.outbox.LogText;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.outage.Failure;
import io.highwater.outbox.outage.OutageLog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.util.Objects;
import java.util.stream.Stream;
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
        var handler = new RetainingErrorHandler(new DeadLetters(deadLetters));
        handler.setBackOffFunction((record, thrown) -> backOff(thrown, attempts));
        handler.setRetryListeners(new Reporter(outages, meters));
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

    /// An exception and all its causes, the outermost first.
    static Stream<Throwable> causes(@Nullable Throwable thrown) {
        return Stream.ofNullable(thrown).flatMap(first -> Stream.iterate(first, Objects::nonNull, Throwable::getCause));
    }

    static String position(ConsumerRecord<?, ?> message) {
        return message.topic() + "-" + message.partition() + "@" + message.offset();
    }

    private static BackOff backOff(@Nullable Throwable thrown, int attempts) {
        var backOff = new ExponentialBackOff(200, 2);
        backOff.setMaxInterval(5_000);
        if (!isOutage(thrown)) {
            backOff.setMaxAttempts(attemptsAfter(causeOf(thrown), attempts) - 1);
        }
        return backOff;
    }

    private static long attemptsAfter(Throwable cause, long usual) {
        if (isUndecodable(cause)) {
            return 1;
        }
        // A deadlock, a time-out or a lost connection often passes.
        return Failure.of(cause) == Failure.INFRASTRUCTURE ? 2 * usual : usual;
    }

    /// A typed listener has asked the servers. Of any other, only the exception is known.
    private static boolean isOutage(@Nullable Throwable thrown) {
        return causes(thrown)
                .filter(RecordFailure.class::isInstance)
                .findFirst()
                .map(RecordFailure.Outage.class::isInstance)
                .orElseGet(() -> Failure.of(causeOf(thrown)) == Failure.INFRASTRUCTURE);
    }

    /// Whether another transaction was in the way: a deadlock, say.
    private static boolean isContention(@Nullable Throwable thrown) {
        return causes(thrown).anyMatch(ConcurrencyFailureException.class::isInstance);
    }

    private static boolean isUndecodable(Throwable thrown) {
        return thrown instanceof UndecodableMessageException
                || thrown.getCause() instanceof UndecodableMessageException;
    }

    /// Tells the person on call what the error handler decided.
    private record Reporter(OutageLog outages, MeterRegistry meters) implements RetryListener {
        @Override
        public void failedDelivery(ConsumerRecord<?, ?> message, @Nullable Exception thrown, int attempt) {
            if (isContention(thrown) && attempt == 1) {
                return;
            }
            if (causes(thrown).anyMatch(RecordFailure.OutageElsewhere.class::isInstance)) {
                return; // OtherServers has logged it.
            }
            if (isOutage(thrown)) {
                outages.down(reason(causeOf(thrown)));
            } else if (!isUndecodable(causeOf(thrown))) {
                LOG.atWarn()
                        .addKeyValue("record", position(message))
                        .addKeyValue("attempt", attempt)
                        .setCause(causeOf(thrown))
                        .log("handling a message failed at attempt {}: {}", attempt, position(message));
            }
        }

        @Override
        public void recovered(ConsumerRecord<?, ?> message, @Nullable Exception thrown) {
            meters.counter("highwater.consumer.dead.letters", "topic", message.topic())
                    .increment();
            LOG.atError()
                    .addKeyValue("record", position(message))
                    .addKeyValue("error", reason(causeOf(thrown)))
                    .log(
                            "moved a message to {}{}: {} failed with {}",
                            message.topic(),
                            DEAD_LETTER_SUFFIX,
                            position(message),
                            reason(causeOf(thrown)));
        }

        @Override
        public void recoveryFailed(ConsumerRecord<?, ?> message, @Nullable Exception original, Exception failure) {
            LOG.atWarn()
                    .addKeyValue("record", position(message))
                    .addKeyValue("error", reason(failure))
                    .log(
                            "could not write {} to {}{}, will try again: {}",
                            position(message),
                            message.topic(),
                            DEAD_LETTER_SUFFIX,
                            reason(failure));
        }

        private static String reason(Throwable thrown) {
            return thrown.getCause() == null ? LogText.of(thrown) : reason(thrown.getCause());
        }
    }
}
