package io.highwater.listeners.internal.retry;

import io.highwater.outbox.OutageLog;
import io.highwater.outbox.internal.outage.Failure;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.RetryListener;
import org.springframework.kafka.support.KafkaUtils;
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
    private final String application;
    private final Consumer<String> prepareTopic;
    private final ResentCommands resends;

    /// @param policy the application's policy, which untyped listeners follow
    /// @param meters the registry for the counter `highwater.consumer.dead.letters`, tagged by topic
    /// @param prepareTopic called with the topic of each dead letter, before it is sent
    public DeliveryFailures(
            RetryPolicy policy,
            MeterRegistry meters,
            String application,
            Consumer<String> prepareTopic,
            ResentCommands resends) {
        this.policy = policy;
        this.logger = new FailureLogger(meters);
        this.application = application;
        this.prepareTopic = prepareTopic;
        this.resends = resends;
    }

    /// Creates the reporter for one consumer of a typed listener.
    public FailureReporter reporter(
            KafkaOperations<?, ?> deadLetters, OutageLog database, String group, String listener) {
        return new FailureReporter(
                new DeadLetterRecoverer(deadLetters, application, prepareTopic),
                resends,
                logger,
                database,
                group,
                listener);
    }

    /// Creates spring-kafka's own error handler with the application's retry policy. Its retries block the consumer.
    public DefaultErrorHandler untypedErrorHandler(KafkaOperations<?, ?> deadLetters) {
        var failures = new UntypedFailures();
        var recoverer = new DeadLetterRecoverer(deadLetters, application, prepareTopic);
        var handler = new RewindingErrorHandler(
                (record, consumer, thrown) -> recoverer.accept(record, consumer, failures.describe(thrown)),
                backOffAfter(null));
        handler.setBackOffFunction((record, thrown) -> backOffAfter(thrown));
        handler.setRetryListeners(failures);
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

    private final class UntypedFailures implements RetryListener {

        /// spring-kafka names the method only in the message of its exception.
        private static final Pattern METHOD = Pattern.compile("Listener method '[^(]*?([\\w$]+\\.[\\w$]+)\\(");

        /// The recoverer is not told the attempt, but runs on the consumer's thread right after it.
        private static final ThreadLocal<Integer> LAST_ATTEMPT = ThreadLocal.withInitial(() -> 1);

        DeadLetterRecoverer.ListenerFailure describe(@Nullable Exception thrown) {
            var listener = Causes.causes(thrown)
                    .map(cause -> METHOD.matcher(String.valueOf(cause.getMessage())))
                    .filter(Matcher::lookingAt)
                    .map(found -> found.group(1))
                    .findFirst()
                    .orElse("");
            var group = Objects.requireNonNullElse(KafkaUtils.getConsumerGroupId(), "");
            return new DeadLetterRecoverer.ListenerFailure(group, listener, LAST_ATTEMPT.get(), thrown);
        }

        @Override
        public void failedDelivery(ConsumerRecords<?, ?> records, Exception thrown, int attempt) {
            LAST_ATTEMPT.set(attempt);
        }

        @Override
        public void failedDelivery(ConsumerRecord<?, ?> record, @Nullable Exception thrown, int attempt) {
            LAST_ATTEMPT.set(attempt);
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
