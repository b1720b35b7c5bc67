package io.highwater.outbox.consume.internal.failure;

import io.highwater.outbox.internal.outage.OutageLog;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.ConsumerAwareRecordRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;

/// Creates the error handlers that decide whether a failed record waits, is retried, or goes to its dead letter topic.
///
/// @param meters the registry for the counter `highwater.consumer.dead.letters`, tagged by topic
/// @param createIfMissing called with the topic of each dead letter, before it is sent
/// @param assignId called with each record before it becomes a dead letter
public record DeliveryFailures(
        RetryPolicies policies,
        MeterRegistry meters,
        Consumer<String> createIfMissing,
        Consumer<ConsumerRecord<?, ?>> assignId) {
    /// The name of the starter's bean of [#untypedErrorHandler].
    public static final String UNTYPED_ERROR_HANDLER = "highwaterUntypedErrorHandler";

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryFailures.class);

    /// Creates the error handler of typed listeners, which retries by key.
    public DefaultErrorHandler errorHandler(KafkaOperations<?, ?> deadLetters, OutageLog outages) {
        return withLog(new RetainingErrorHandler(recoverer(deadLetters), policies), outages::down);
    }

    /// Creates spring-kafka's own error handler with the application's retry policy. Its retries block the consumer.
    public DefaultErrorHandler untypedErrorHandler(KafkaOperations<?, ?> deadLetters) {
        var policy = policies.defaults();
        var handler = new RewindingErrorHandler(recoverer(deadLetters), policy.backOff(null));
        handler.setBackOffFunction((record, thrown) -> policy.backOff(thrown));
        return withLog(handler, reason -> LOG.warn("An untyped listener waits for a server: {}", reason));
    }

    private ConsumerAwareRecordRecoverer recoverer(KafkaOperations<?, ?> deadLetters) {
        var recoverer = new DeadLetterRecoverer(deadLetters, createIfMissing);
        return (record, consumer, thrown) -> {
            assignId.accept(record);
            recoverer.accept(record, consumer, Objects.requireNonNull(thrown));
        };
    }

    private DefaultErrorHandler withLog(DefaultErrorHandler handler, Consumer<String> onOutage) {
        handler.setRetryListeners(new FailureLogger(onOutage, meters));
        // FailureLogger reports each failure once; the container would add a stack trace for every attempt.
        handler.setLogLevel(KafkaException.Level.DEBUG);
        return handler;
    }
}
