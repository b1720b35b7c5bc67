package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.position.LostRecordsReporter;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/// Names for a day the records that listeners have missed. Its status stays up: they go on, and a monitor that waits
/// for all components would otherwise wait for that day.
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
