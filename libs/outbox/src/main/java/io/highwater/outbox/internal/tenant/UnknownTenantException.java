package io.highwater.outbox.internal.tenant;

import io.highwater.outbox.LogText;

/// Thrown for a tenant that the application does not list.
public final class UnknownTenantException extends IllegalArgumentException {
    UnknownTenantException(String tenant) {
        super("the tenant '%s' is not among Tenants.all()".formatted(LogText.of(tenant)));
    }
}
