package io.highwater.relay.operations;

import io.highwater.relay.quarantine.QuarantineService;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/// Reports `WAITING` while quarantined rows need an operator or a topic. This does not affect the overall status,
/// because a restart would not help and all other rows are still sent.
@Component
public class QuarantineHealthIndicator implements HealthIndicator {
    private final QuarantineService quarantine;

    QuarantineHealthIndicator(QuarantineService quarantine) {
        this.quarantine = quarantine;
    }

    @Override
    public Health health() {
        var count = quarantine.count();
        var problem = quarantine.problem();
        if (count.isEmpty() || problem.isPresent()) {
            return Health.unknown()
                    .withDetail("reason", problem.orElse("It has not been read yet."))
                    .build();
        }
        var health = count.getAsLong() == 0
                ? Health.up()
                : Health.status("WAITING").withDetail("waitingFor", awaited() + ": GET /actuator/quarantine");
        return health.withDetail("open", count.getAsLong()).build();
    }

    private String awaited() {
        var topics = quarantine.awaitedTopics();
        return topics.isEmpty()
                ? "an operator's decisions"
                : "the topics %s, or an operator's decisions".formatted(topics);
    }
}
