package io.highwater.saga;

import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/// Reports `DOWN` if no scan for due sagas has run recently, because deadlines then do not fire. Reports `WAITING`,
/// which does not affect the application's status, while deadlines, parked inputs or local steps are delayed.
final class DeadlinesHealthIndicator implements HealthIndicator {
    private static final Duration LONGEST_SCAN = Duration.ofMinutes(1);

    private final DueSagas dueSagas;
    private final Duration longest;
    private final Clock clock;
    private final String endpoints;

    /// @param endpoints the path of the operator endpoints, or `disabled`; the console reads it to find them
    DeadlinesHealthIndicator(DueSagas dueSagas, Duration scanInterval, Clock clock, String endpoints) {
        this.endpoints = endpoints;
        this.dueSagas = dueSagas;
        this.longest = scanInterval.plus(LONGEST_SCAN);
        this.clock = clock;
    }

    @Override
    public Health health() {
        var since = dueSagas.sinceLastLook();
        var awaited = dueSagas.waitingFor();
        var health = awaited.isEmpty() ? Health.up() : Health.status("WAITING").withDetail("waitingFor", awaited);
        return (since.compareTo(longest) > 0 ? Health.down() : health)
                .withDetail("lastLook", clock.instant().minus(since))
                .withDetail("endpoints", endpoints)
                .build();
    }
}
