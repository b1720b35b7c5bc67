package io.highwater.listeners;

import io.highwater.listeners.internal.position.LostRecordsReporter;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/// Lists the records that listeners have missed, for one day. The status stays `UP`, because the listeners continue,
/// and a monitor that waits for all components would otherwise wait for the whole day.
record LostRecordsHealthIndicator(LostRecordsReporter losses) implements HealthIndicator {
    @Override
    public Health health() {
        var recent = losses.recent();
        return recent.isEmpty()
                ? Health.up().build()
                : Health.up()
                        .withDetail("losses", recent)
                        .withDetail("remedy", LostRecordsReporter.REMEDY)
                        .build();
    }
}
