package io.highwater.listeners.internal.retry;

import io.highwater.outbox.OutageLog;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Logs the failures of one consumer's records, and publishes their dead letters.
///
/// Thread-safety: any thread.
public final class FailureReporter {
    private final DeadLetterRecoverer recoverer;
    private final ResentCommands resends;
    private final FailureLogger logger;
    private final OutageLog database;
    private final OutageLog otherServers;
    private final String group;
    private final String listener;

    FailureReporter(
            DeadLetterRecoverer recoverer,
            ResentCommands resends,
            FailureLogger logger,
            OutageLog database,
            String group,
            String listener) {
        this.recoverer = recoverer;
        this.resends = resends;
        this.group = group;
        this.listener = listener;
        this.logger = logger;
        this.database = database;
        this.otherServers = new OutageLog("a server that the group %s needs".formatted(group));
    }

    /// Logs the beginning of an outage, but not its further failures.
    public void outage(RecordFailure failure) {
        if (failure.kind() != RecordFailure.Kind.RESET) {
            logOf(failure).down(reasonOf(failure));
        }
    }

    /// Logs the end of another server's outage, if there was one.
    public void noOutage() {
        otherServers.up();
    }

    /// Names the server and the reason of an outage, for the health indicator.
    public String describe(RecordFailure outage) {
        return outage.kind() == RecordFailure.Kind.RESET
                ? reasonOf(outage)
                : logOf(outage).describe(reasonOf(outage));
    }

    private OutageLog logOf(RecordFailure outage) {
        return outage.kind() == RecordFailure.Kind.OWN_OUTAGE ? database : otherServers;
    }

    private static String reasonOf(RecordFailure outage) {
        var thrown = Causes.causeOf(outage);
        // Any of the causes may name the other server.
        return outage.kind() == RecordFailure.Kind.OWN_OUTAGE
                ? FailureLogger.reason(thrown)
                : Causes.causes(thrown)
                        .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.toString()))
                        .distinct()
                        .collect(Collectors.joining("; "));
    }

    public void attemptFailed(ConsumerRecord<?, ?> record, RecordFailure failure, int attempt) {
        logger.failedDelivery(record, failure, attempt);
    }

    /// Blocks until the broker has acknowledged the dead letter, and returns false if it has not. A saga's resends of
    /// one command share the dead letter of the first.
    public boolean publishDeadLetter(ConsumerRecord<byte[], byte[]> record, RecordFailure failure, int attempts) {
        if (resends.hasLetter(group, record)) {
            logger.failedAgain(record, failure);
            return true;
        }
        try {
            recoverer.accept(record, null, new DeadLetterRecoverer.ListenerFailure(group, listener, attempts, failure));
        } catch (RuntimeException e) {
            logger.recoveryFailed(record, failure, e);
            return false;
        }
        logger.recovered(record, failure);
        return true;
    }
}
