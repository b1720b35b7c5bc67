package io.highwater.outbox.internal.tenant;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/// Reports `WAITING` while a tenant cannot be served. That status does not affect the application's overall health.
public record TenantsHealthIndicator(Tenancy tenancy) implements HealthIndicator {
    private static final int SHOWN = 20;

    @Override
    public Health health() {
        var awaited = tenancy.waitingFor().stream().limit(SHOWN).toList();
        return (awaited.isEmpty() ? Health.up() : Health.status("WAITING").withDetail("waitingFor", awaited))
                .withDetail("tenants", tenancy.tenants().size())
                .withDetail("databases", tenancy.databases().size())
                .build();
    }
}
