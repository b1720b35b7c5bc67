package io.highwater.saga;

import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/// Down when no scan for due sagas ran lately: deadlines pass unnoticed.
final class DueSagasHealth implements HealthIndicator {
    private static final Duration LONGEST_SCAN = Duration.ofMinutes(1);

    private final DueSagas dueSagas;
    private final Duration longest;
    private final Clock clock;

    DueSagasHealth(DueSagas dueSagas, Duration scanInterval, Clock clock) {
        this.dueSagas = dueSagas;
        this.longest = scanInterval.plus(LONGEST_SCAN);
        this.clock = clock;
    }

    @Override
    public Health health() {
        var since = dueSagas.sinceLastLook();
        return (since.compareTo(longest) > 0 ? Health.down() : Health.up())
                .withDetail("lastLook", clock.instant().minus(since))
                .build();
    }
}
