package io.highwater.listeners.internal.retry;

import static io.highwater.listeners.internal.retry.Causes.causeOf;
import static io.highwater.listeners.internal.retry.Causes.isConflict;
import static io.highwater.listeners.internal.retry.Causes.isUndecodable;

import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.outbox.LogText;
import io.highwater.outbox.UndecodableMessageException;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.messaging.MessagingException;

/// Logs failed attempts and dead letters.
final class FailureLogger {
    private static final Logger LOG = LoggerFactory.getLogger(FailureLogger.class);

    /// Minimum interval between stack traces of one exception class. A handler can fail hundreds of times a second.
    private static final Duration BETWEEN_STACK_TRACES = Duration.ofSeconds(1);

    private final MeterRegistry meters;
    private final Map<Class<?>, Long> lastStackTraceNs = new ConcurrentHashMap<>();

    /// @param meters the registry for the counter `highwater.consumer.dead.letters`, tagged by topic
    FailureLogger(MeterRegistry meters) {
        this.meters = meters;
    }

    void failedDelivery(ConsumerRecord<?, ?> message, @Nullable Exception thrown, int attempt) {
        var isFirstConflict = isConflict(thrown) && attempt == 1;
        if (!isFirstConflict && !isUndecodable(causeOf(thrown))) {
            LOG.atWarn()
                    .addKeyValue("record", RecordFailure.position(message))
                    .addKeyValue("attempt", attempt)
                    .addKeyValue("error", reason(causeOf(thrown)))
                    .setCause(isStackTraceDue(causeOf(thrown)) ? causeOf(thrown) : null)
                    .log(
                            "handling a message failed at attempt {}: {} failed with {}",
                            attempt,
                            RecordFailure.position(message),
                            reason(causeOf(thrown)));
        }
    }

    void recovered(ConsumerRecord<?, ?> message, @Nullable Exception thrown) {
        meters.counter("highwater.consumer.dead.letters", "topic", message.topic())
                .increment();
        LOG.atError()
                .addKeyValue("record", RecordFailure.position(message))
                .addKeyValue("error", reason(causeOf(thrown)))
                .log(
                        "moved a message to {}{}: {} failed with {}",
                        message.topic(),
                        DeadLetterTopics.SUFFIX,
                        RecordFailure.position(message),
                        reason(causeOf(thrown)));
    }

    void failedAgain(ConsumerRecord<?, ?> message, Exception thrown) {
        LOG.atWarn()
                .addKeyValue("record", RecordFailure.position(message))
                .addKeyValue("error", reason(causeOf(thrown)))
                .log(
                        "a resent command already waits in {}{}: {} failed with {}",
                        message.topic(),
                        DeadLetterTopics.SUFFIX,
                        RecordFailure.position(message),
                        reason(causeOf(thrown)));
    }

    void recoveryFailed(ConsumerRecord<?, ?> message, @Nullable Exception original, Exception failure) {
        LOG.atWarn()
                .addKeyValue("record", RecordFailure.position(message))
                .addKeyValue("error", reason(failure))
                .log(
                        "could not write {} to {}{}, will try again: {}",
                        RecordFailure.position(message),
                        message.topic(),
                        DeadLetterTopics.SUFFIX,
                        reason(failure));
    }

    private boolean isStackTraceDue(Throwable cause) {
        if (NestedExceptionUtils.getMostSpecificCause(cause) instanceof MessagingException) {
            return false; // The stack trace would begin with the message content that reason() omits.
        }
        var nowNs = System.nanoTime();
        return nowNs
                == lastStackTraceNs.merge(
                        cause.getClass(),
                        nowNs,
                        (last, now) -> now - last < BETWEEN_STACK_TRACES.toNanos() ? last : now);
    }

    static String reason(Throwable thrown) {
        if (thrown.getCause() == null) {
            // MessagingException.toString() includes the whole failed message.
            return LogText.of(
                    thrown instanceof MessagingException
                            ? thrown.getClass().getName() + ": " + thrown.getMessage()
                            : thrown);
        }
        return thrown instanceof UndecodableMessageException ? withoutContent(thrown) : reason(thrown.getCause());
    }

    /// Cuts the error at the first colon, where a parser quotes the record. Only the dead letter has the rest.
    private static String withoutContent(Throwable undecodable) {
        return LogText.of("%s: %s (%s; the dead letter says more)"
                .formatted(
                        undecodable.getClass().getName(),
                        String.valueOf(undecodable.getMessage()).split(": ", 2)[0],
                        NestedExceptionUtils.getMostSpecificCause(undecodable)
                                .getClass()
                                .getSimpleName()));
    }
}
