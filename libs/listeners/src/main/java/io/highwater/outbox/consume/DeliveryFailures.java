package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.failure.DeadLetterRecoverer;
import io.highwater.outbox.consume.internal.failure.FailureLogger;
import io.highwater.outbox.consume.internal.failure.RetainingErrorHandler;
import io.highwater.outbox.consume.internal.failure.RetryPolicies;
import io.highwater.outbox.consume.internal.failure.RetryPolicy;
import io.highwater.outbox.outage.OutageLog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.DefaultErrorHandler;

/// Decides whether a record whose handling failed waits, is retried, or goes to its dead letter topic.
public final class DeliveryFailures {
    /// Suffix that turns the name of a topic into that of its dead letter topic.
    public static final String DEAD_LETTER_SUFFIX = DeadLetterRecoverer.SUFFIX;

    private DeliveryFailures() {}

    /// Creates the error handler for all listener containers.
    ///
    /// @param attempts the number of calls of a failing handler before the message becomes a dead letter
    public static DefaultErrorHandler errorHandler(KafkaOperations<?, ?> deadLetters, int attempts, OutageLog outages) {
        return errorHandler(
                deadLetters,
                new RetryPolicies(new RetryPolicy(attempts), Map.of()),
                outages,
                Metrics.globalRegistry,
                topic -> {},
                record -> {});
    }

    /// @param meters the registry for the counter `highwater.consumer.dead.letters`, tagged by topic
    /// @param assignId called with each record before it becomes a dead letter
    static DefaultErrorHandler errorHandler(
            KafkaOperations<?, ?> deadLetters,
            RetryPolicies policies,
            OutageLog outages,
            MeterRegistry meters,
            Consumer<String> createIfMissing,
            Consumer<ConsumerRecord<?, ?>> assignId) {
        var recoverer = new DeadLetterRecoverer(deadLetters, createIfMissing);
        var handler = new RetainingErrorHandler(
                (record, consumer, thrown) -> {
                    assignId.accept(record);
                    recoverer.accept(record, consumer, Objects.requireNonNull(thrown));
                },
                policies);
        handler.setRetryListeners(new FailureLogger(outages, meters));
        // FailureLogger reports each failure once; the container would add a stack trace for every attempt.
        handler.setLogLevel(KafkaException.Level.DEBUG);
        return handler;
    }
}
