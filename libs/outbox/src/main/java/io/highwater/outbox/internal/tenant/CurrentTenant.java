package io.highwater.outbox.internal.tenant;

import io.highwater.outbox.tenant.Tenants;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import org.springframework.util.function.SingletonSupplier;

/// Reads and sets a thread's tenant through the application's [Tenants] bean. An application without that bean has one
/// tenant, whose id is empty.
///
/// Thread-safety: any thread.
public final class CurrentTenant {
    /// For an application without tenants.
    public static final CurrentTenant NONE = new CurrentTenant(null);

    private final @Nullable Supplier<Tenants> bean;

    /// @param bean called at the first use, because the bean may depend on the libraries' own
    public CurrentTenant(@Nullable Supplier<Tenants> bean) {
        this.bean = bean == null ? null : SingletonSupplier.of(bean);
    }

    public boolean hasTenants() {
        return bean != null;
    }

    Tenants bean() {
        return Objects.requireNonNull(bean).get();
    }

    /// Returns this thread's tenant, or an empty string.
    public String orEmpty() {
        return bean == null ? "" : Objects.requireNonNullElse(bean().current(), "");
    }

    /// @throws IllegalStateException if the application has tenants, and this thread has none
    public String get() {
        var tenant = orEmpty();
        if (hasTenants() && tenant.isEmpty()) {
            throw new IllegalStateException("this thread has no tenant: use Tenants.runAs around the transaction. For"
                    + " work that belongs to no customer, list a tenant such as system");
        }
        return tenant;
    }

    /// Returns a name that differs from the same name of any other tenant.
    public String qualify(String name) {
        return hasTenants() ? get() + '\t' + name : name;
    }

    /// Returns the tenant that the application gives a record without the header, or an empty string.
    public String resolve(String topic, Map<String, String> headers) {
        return Objects.requireNonNullElse(bean().resolve(topic, headers), "");
    }

    public void run(String tenant, Runnable work) {
        if (tenant.equals(orEmpty())) {
            work.run();
            return;
        }
        var hasEnded = new AtomicBoolean();
        bean().runAs(tenant, () -> {
            Assert.state(tenant.equals(orEmpty()), "Tenants.runAs must set what Tenants.current returns");
            work.run();
            hasEnded.set(true);
        });
        // Otherwise a message whose handler has failed, or was never called, would count as handled.
        Assert.state(hasEnded.get(), "Tenants.runAs must run its work on this thread, and catch no exception");
    }

    public <T> T call(String tenant, Supplier<T> work) {
        var result = new AtomicReference<T>();
        run(tenant, () -> result.set(work.get()));
        return Objects.requireNonNull(result.get());
    }

    /// Runs `work` as each tenant. A failure is thrown at the end, so that it holds up no other.
    public void forEach(Collection<String> tenants, Consumer<String> work) {
        RuntimeException failure = null;
        for (var tenant : tenants) {
            try {
                run(tenant, () -> work.accept(tenant));
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
