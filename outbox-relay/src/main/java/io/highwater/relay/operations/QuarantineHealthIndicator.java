package io.highwater.relay.operations;

import io.highwater.relay.quarantine.Quarantine;
import io.highwater.relay.quarantine.Quarantine.Count;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/// WAITING while quarantined rows wait for an operator. That leaves the status of the process as it is: a restart would
/// not help, and all other rows flow.
@Component
public class QuarantineHealthIndicator implements HealthIndicator {
    private final Quarantine quarantine;

    QuarantineHealthIndicator(Quarantine quarantine) {
        this.quarantine = quarantine;
    }

    @Override
    public Health health() {
        return switch (quarantine.count()) {
            case Count.Known(long rows)
            when rows == 0 -> Health.up().withDetail("open", rows).build();
            case Count.Known(long rows) ->
                Health.status("WAITING")
                        .withDetail("open", rows)
                        .withDetail("waitingFor", "an operator to redrive or discard them: GET /actuator/quarantine")
                        .build();
            case Count.Unknown(String why) ->
                Health.unknown().withDetail("reason", why).build();
        };
    }
}
