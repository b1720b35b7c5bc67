package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.delivery.Attempt;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;
import org.springframework.stereotype.Component;

/// Logs the outcome of each attempt, and counts it in `notification.attempts`.
@Component
public class AttemptLogger {
    private static final Logger LOG = LoggerFactory.getLogger(AttemptLogger.class);

    private final MeterRegistry meters;

    AttemptLogger(MeterRegistry meters) {
        this.meters = meters;
    }

    /// Blocks until the outcome is stored, and then logs it.
    ///
    /// @param stored the future of the attempt's [PendingOutcome]
    void log(Delivery leased, Future<Optional<Delivery>> stored) {
        try {
            log(leased, stored.get());
        } catch (CancellationException _) {
            count(leased, "ERASED", Level.INFO)
                    .log(
                            "{}: the user was erased during the attempt",
                            leased.notification().describe());
        } catch (ExecutionException e) {
            LOG.atWarn()
                    .addKeyValue("deliveryId", leased.getId())
                    .setCause(e.getCause())
                    .log(
                            "{}: no outcome was stored; the attempt will count as cut off",
                            leased.notification().describe());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void log(Delivery leased, Optional<Delivery> stored) {
        if (stored.isEmpty()) {
            count(leased, "LEASE_LOST", Level.WARN)
                    .log(
                            "{}: the outcome came after the end of the lease",
                            leased.notification().describe());
        } else if (stored.get().attempts() > leased.attempts()) {
            var delivery = stored.get();
            var attempt = delivery.history().getLast();
            count(leased, attempt.wasDropped() ? "DROPPED" : attempt.outcome().name(), level(delivery))
                    .addKeyValue("cause", attempt.cause())
                    .addKeyValue("status", delivery.status())
                    .log(() -> lastAttempt(delivery));
        }
    }

    /// Counts the attempt and returns its log event builder. [DeliveryTracing] adds the order and user ids.
    private LoggingEventBuilder count(Delivery leased, String outcome, Level level) {
        var notification = leased.notification();
        meters.counter(
                        "notification.attempts",
                        "channel",
                        notification.channel().name(),
                        "outcome",
                        outcome)
                .increment();
        return LOG.atLevel(level)
                .addKeyValue("deliveryId", leased.getId())
                .addKeyValue("channel", notification.channel())
                .addKeyValue("event", notification.eventType())
                .addKeyValue("attempt", leased.attempts() + 1)
                .addKeyValue("outcome", outcome);
    }

    static Level level(Delivery delivery) {
        var isExpected = delivery.status() == DeliveryStatus.SENT
                || delivery.history().getLast().wasDropped();
        return isExpected ? Level.INFO : Level.WARN;
    }

    /// Describes the outcome of the last attempt and the next step, for a log line.
    public static String lastAttempt(Delivery delivery) {
        var attempt = delivery.history().getLast();
        var message = "%s: \"%s\""
                .formatted(
                        delivery.notification().describe(),
                        delivery.notification().text().subject());
        var failed = "%s %s (%s), ".formatted(message, delivery.inDoubt() ? "is in doubt" : "failed", attempt.cause());
        return switch (delivery.status()) {
            case SENT -> attempt.number() == 1 ? message : message + " delivered at attempt " + attempt.number();
            case DEAD_LETTERED -> failed + "dead-lettered, " + nextTry(delivery, attempt);
            case PENDING, RETRYING -> failed + nextTry(delivery, attempt);
            case PARKED -> failed + "parked for an operator";
            case UNDELIVERABLE -> attempt.wasDropped() ? message + " " + attempt.cause() : failed + "undeliverable";
        };
    }

    private static String nextTry(Delivery delivery, Attempt last) {
        var wait = Duration.between(last.at(), delivery.dueAt());
        return String.format(Locale.ROOT, "next try in %.1f s", wait.toMillis() / 1e3);
    }
}
