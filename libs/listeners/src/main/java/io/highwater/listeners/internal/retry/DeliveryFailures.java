package io.highwater.listeners.internal.retry;

import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.outage.OutageLog;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.ConsumerAwareRecordRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.RetryListener;
import org.springframework.util.backoff.BackOff;

/// Creates what retries, logs and dead-letters the failed records of an application's listeners.
///
/// Thread-safety: any thread.
public final class DeliveryFailures {
    /// The name of the starter's bean of [#untypedErrorHandler].
    public static final String UNTYPED_ERROR_HANDLER = "highwaterUntypedErrorHandler";

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryFailures.class);

    private final RetryPolicy policy;
    private final FailureLogger logger;
    private final Consumer<String> createIfMissing;
    private final Consumer<ConsumerRecord<?, ?>> assignId;

    /// @param policy the application's policy, which untyped listeners follow
    /// @param meters the registry for the counter `highwater.consumer.dead.letters`, tagged by topic
    /// @param createIfMissing called with the topic of each dead letter, before it is sent
    /// @param assignId called with each record before it becomes a dead letter
    public DeliveryFailures(
            RetryPolicy policy,
            MeterRegistry meters,
            Consumer<String> createIfMissing,
            Consumer<ConsumerRecord<?, ?>> assignId) {
        this.policy = policy;
        this.logger = new FailureLogger(meters);
        this.createIfMissing = createIfMissing;
        this.assignId = assignId;
    }

    /// Creates the reporter for one consumer of a typed listener.
    public FailureReporter reporter(KafkaOperations<?, ?> deadLetters, OutageLog database, String group) {
        return new FailureReporter(recoverer(deadLetters), logger, database, group);
    }

    /// Creates spring-kafka's own error handler with the application's retry policy. Its retries block the consumer.
    public DefaultErrorHandler untypedErrorHandler(KafkaOperations<?, ?> deadLetters) {
        var handler = new RewindingErrorHandler(recoverer(deadLetters), backOffAfter(null));
        handler.setBackOffFunction((record, thrown) -> backOffAfter(thrown));
        handler.setRetryListeners(new UntypedFailures());
        // The listener reports each failure once; the container would add a stack trace for every attempt.
        handler.setLogLevel(KafkaException.Level.DEBUG);
        return handler;
    }

    private BackOff backOffAfter(@Nullable Throwable thrown) {
        if (isOutage(thrown)) {
            // The consumer's thread sleeps during this back-off, so longer delays could lose its partitions.
            return RetryPolicy.Delays.DEFAULT.backOff();
        }
        var backOff = policy.delays().backOff();
        backOff.setMaxAttempts(policy.attemptsAfter(Causes.causeOf(thrown)) - 1);
        return backOff;
    }

    private boolean isOutage(@Nullable Throwable thrown) {
        return Failure.of(Causes.causeOf(thrown)) == Failure.INFRASTRUCTURE || policy.isOutage(thrown);
    }

    private ConsumerAwareRecordRecoverer recoverer(KafkaOperations<?, ?> deadLetters) {
        var recoverer = new DeadLetterRecoverer(deadLetters, createIfMissing);
        return (record, consumer, thrown) -> {
            assignId.accept(record);
            recoverer.accept(record, consumer, Objects.requireNonNull(thrown));
        };
    }

    private final class UntypedFailures implements RetryListener {
        @Override
        public void failedDelivery(ConsumerRecord<?, ?> record, @Nullable Exception thrown, int attempt) {
            if (isOutage(thrown) && !Causes.isConflict(thrown)) {
                LOG.warn("An untyped listener waits for a server: {}", FailureLogger.reason(Causes.causeOf(thrown)));
            } else {
                logger.failedDelivery(record, thrown, attempt);
            }
        }

        @Override
        public void recovered(ConsumerRecord<?, ?> record, @Nullable Exception thrown) {
            logger.recovered(record, thrown);
        }

        @Override
        public void recoveryFailed(ConsumerRecord<?, ?> record, @Nullable Exception original, Exception failure) {
            logger.recoveryFailed(record, original, failure);
        }
    }
}
