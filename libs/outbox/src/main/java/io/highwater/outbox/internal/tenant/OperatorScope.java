package io.highwater.outbox.internal.tenant;

import io.highwater.outbox.internal.outage.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.util.Assert;

/// The tenants that an operator's request is about: the request's own, the one that it names, or else all.
///
/// Thread-safety: the request's thread.
public final class OperatorScope {
    private final Tenancy tenancy;
    private final List<String> tenants;
    private final List<String> unreachable = new ArrayList<>();

    /// @throws IllegalArgumentException if the request names an unknown tenant, or another than its own
    public OperatorScope(Tenancy tenancy, @Nullable String named) {
        var own = tenancy.current().orEmpty();
        var wanted = named == null || named.isEmpty() ? own : named;
        Assert.isTrue(wanted.isEmpty() || tenancy.hasTenants(), "the application has no tenants");
        Assert.isTrue(own.isEmpty() || own.equals(wanted), "the request belongs to another tenant");
        if (!wanted.isEmpty()) {
            tenancy.requireListed(wanted);
        }
        this.tenancy = tenancy;
        this.tenants = wanted.isEmpty() ? tenancy.tenants() : List.of(wanted);
    }

    /// Returns the tenants, sorted.
    public List<String> tenants() {
        return tenants;
    }

    /// Returns the tenants that were left out, because their database is down.
    public List<String> unreachable() {
        return unreachable.stream().distinct().toList();
    }

    /// Runs a query as a tenant. Returns empty if its database is down, and the scope has others.
    public <T> Optional<T> query(String tenant, Supplier<T> query) {
        try {
            return Optional.of(as(tenant, query));
        } catch (RuntimeException e) {
            if (tenants.size() == 1 || Failure.of(e) != Failure.INFRASTRUCTURE) {
                throw e;
            }
            unreachable.add(tenant);
            return Optional.empty();
        }
    }

    /// Returns the scope's only tenant, or else the first that has a row.
    ///
    /// @throws TransientDataAccessResourceException if only a database that is down could have it
    public Optional<String> ownerOf(BooleanSupplier hasRow) {
        var owner = tenants.stream()
                .filter(tenant -> tenants.size() == 1
                        || query(tenant, hasRow::getAsBoolean).orElse(false))
                .findFirst();
        if (owner.isEmpty() && !unreachable.isEmpty()) {
            throw new TransientDataAccessResourceException("the databases of %s are down".formatted(unreachable));
        }
        return owner;
    }

    /// Runs `work` as the scope's only tenant.
    ///
    /// @throws IllegalArgumentException if the scope has several
    public <T> T asOnlyTenant(Supplier<T> work) {
        Assert.isTrue(tenants.size() == 1, "name the tenant");
        return as(tenants.getFirst(), work);
    }

    private <T> T as(String tenant, Supplier<T> work) {
        tenancy.requireReachable(tenant);
        return tenancy.current().call(tenant, work);
    }
}
