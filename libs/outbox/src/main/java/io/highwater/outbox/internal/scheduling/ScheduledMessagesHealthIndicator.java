package io.highwater.outbox.internal.scheduling;

import java.time.Duration;
import java.util.Optional;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/// Reports `WAITING` while due messages are delayed. That status does not affect the application's overall health.
final class ScheduledMessagesHealthIndicator implements HealthIndicator {
    private static final Duration TOLERATED = Duration.ofMinutes(1);

    private final DueMessagePoller poller;

    ScheduledMessagesHealthIndicator(DueMessagePoller poller) {
        this.poller = poller;
    }

    @Override
    public Health health() {
        var overdue = poller.overdue();
        return poller.waitingFor()
                .or(() -> overdue.time().compareTo(TOLERATED) > 0
                        ? Optional.of(
                                overdue.message().isEmpty()
                                        ? "a poll that hangs"
                                        : "the overdue message " + overdue.message())
                        : Optional.empty())
                .map(awaited -> Health.status("WAITING").withDetail("waitingFor", awaited))
                .orElseGet(Health::up)
                .withDetail("overdueSeconds", overdue.time().toSeconds())
                .build();
    }
}
