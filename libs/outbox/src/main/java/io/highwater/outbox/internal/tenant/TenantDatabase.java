package io.highwater.outbox.internal.tenant;

import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import org.springframework.dao.TransientDataAccessResourceException;

/// One set of the libraries' tables, with the tenants whose connections lead to it.
///
/// Thread-safety: any thread.
public final class TenantDatabase {
    private final CurrentTenant current;
    private final String place;
    private final NavigableSet<String> tenants = new ConcurrentSkipListSet<>();
    private final SharedCall<String> ping;

    /// The tenant whose connections serve the statements on all rows, or else the next one.
    private volatile String spokesman = "";

    /// @param placeOfThread queries the [Placement#PLACE] of the current tenant
    TenantDatabase(CurrentTenant current, String firstTenant, String place, Supplier<String> placeOfThread) {
        this.current = current;
        this.place = place;
        this.tenants.add(firstTenant);
        this.ping = SharedCall.ofQuery("the database of the tenant " + firstTenant, () -> {
            try {
                return call(placeOfThread);
            } catch (RuntimeException e) { // Only this tenant's login or pool may have failed.
                spokesman = Objects.requireNonNullElse(tenants.higher(anyTenant()), "");
                throw e;
            }
        });
    }

    String place() {
        return place;
    }

    SharedCall<String> ping() {
        return ping;
    }

    NavigableSet<String> members() {
        return tenants;
    }

    /// Returns the tenants, sorted.
    public List<String> tenants() {
        return List.copyOf(tenants);
    }

    /// Runs the libraries' own statements on all rows of this database, as any of its tenants.
    public <T> T call(Supplier<T> statements) {
        return current.call(anyTenant(), statements);
    }

    /// Like [#call], without a result.
    public void run(Runnable statements) {
        current.run(anyTenant(), statements);
    }

    private String anyTenant() {
        return Optional.ofNullable(tenants.ceiling(spokesman))
                .or(() -> tenants.stream().findFirst())
                .orElseThrow(() -> new TransientDataAccessResourceException("the database has lost its last tenant"));
    }

    void requireReachable(Duration maxAge) {
        if (current.hasTenants()) {
            ping.get(maxAge);
        }
    }

    /// Returns a description for the health indicator, with the tenants that it concerns.
    public String label(String description) {
        var all = tenants();
        if (!current.hasTenants() || all.isEmpty()) {
            return description;
        }
        var others = all.size() > 1 ? " and %s more".formatted(all.size() - 1) : "";
        return "%s (tenant %s%s)".formatted(description, all.getFirst(), others);
    }
}
