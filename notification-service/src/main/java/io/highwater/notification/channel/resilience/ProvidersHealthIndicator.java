package io.highwater.notification.channel.resilience;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.stereotype.Component;

/// The `providers` component of `/actuator/health`, with the resilience state of each channel's provider. It reports
/// `CIRCUIT_OPEN` while a provider is failing, which does not affect the service's overall status.
@Component("providersHealthIndicator")
class ProvidersHealthIndicator implements HealthIndicator {
    private static final Status CIRCUIT_OPEN =
            new Status("CIRCUIT_OPEN", "a provider fails; its messages wait, the others go out");

    private final ResilientProviderGateway providers;

    ProvidersHealthIndicator(ResilientProviderGateway providers) {
        this.providers = providers;
    }

    @Override
    public Health health() {
        var guards = providers.guards();
        var health = guards.values().stream().anyMatch(ResilientProvider.Guards::failing)
                ? Health.status(CIRCUIT_OPEN)
                : Health.up();
        guards.forEach((channel, state) -> health.withDetail(channel.name(), state));
        return health.build();
    }
}
