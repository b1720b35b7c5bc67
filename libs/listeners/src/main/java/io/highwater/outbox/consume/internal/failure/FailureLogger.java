package io.highwater.outbox.consume.internal.failure;

import static io.highwater.outbox.consume.internal.failure.Causes.causeOf;
import static io.highwater.outbox.consume.internal.failure.Causes.causes;
import static io.highwater.outbox.consume.internal.failure.Causes.isContention;
import static io.highwater.outbox.consume.internal.failure.Causes.isOutage;
import static io.highwater.outbox.consume.internal.failure.Causes.isUndecodable;

import io.highwater.outbox.LogText;
import io.highwater.outbox.UndecodableMessageException;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.listener.RetryListener;
import org.springframework.messaging.MessagingException;

/// Logs the decisions of the error handler.
public final class FailureLogger implements RetryListener {
    private static final Logger LOG = LoggerFactory.getLogger(FailureLogger.class);

    /// Minimum interval between stack traces of one exception class. A handler can fail hundreds of times a second.
    private static final Duration BETWEEN_STACK_TRACES = Duration.ofSeconds(1);

    private final Consumer<String> onOutage;
    private final MeterRegistry meters;
    private final Map<Class<?>, Long> lastStackTraceNs = new ConcurrentHashMap<>();

    /// @param onOutage called with the reason of each attempt that has met an outage
    /// @param meters the registry for the counter `highwater.consumer.dead.letters`, tagged by topic
    public FailureLogger(Consumer<String> onOutage, MeterRegistry meters) {
        this.onOutage = onOutage;
        this.meters = meters;
    }

    @Override
    public void failedDelivery(ConsumerRecord<?, ?> message, @Nullable Exception thrown, int attempt) {
        if (isContention(thrown) && attempt == 1) {
            return;
        }
        if (causes(thrown).anyMatch(RecordFailure.OutageElsewhere.class::isInstance)) {
            return; // DependencyOutages has logged it.
        }
        if (isOutage(thrown)) {
            onOutage.accept(reason(causeOf(thrown)));
        } else if (!isUndecodable(causeOf(thrown))) {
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

    @Override
    public void recovered(ConsumerRecord<?, ?> message, @Nullable Exception thrown) {
        meters.counter("highwater.consumer.dead.letters", "topic", message.topic())
                .increment();
        LOG.atError()
                .addKeyValue("record", RecordFailure.position(message))
                .addKeyValue("error", reason(causeOf(thrown)))
                .log(
                        "moved a message to {}{}: {} failed with {}",
                        message.topic(),
                        DeadLetterRecoverer.SUFFIX,
                        RecordFailure.position(message),
                        reason(causeOf(thrown)));
    }

    @Override
    public void recoveryFailed(ConsumerRecord<?, ?> message, @Nullable Exception original, Exception failure) {
        LOG.atWarn()
                .addKeyValue("record", RecordFailure.position(message))
                .addKeyValue("error", reason(failure))
                .log(
                        "could not write {} to {}{}, will try again: {}",
                        RecordFailure.position(message),
                        message.topic(),
                        DeadLetterRecoverer.SUFFIX,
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

    private static String reason(Throwable thrown) {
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
