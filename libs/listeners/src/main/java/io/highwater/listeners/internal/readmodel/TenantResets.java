package io.highwater.listeners.internal.readmodel;

import io.highwater.outbox.consume.ReplayRequest;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Clears each tenant's part of a read model for a replay. One transaction cannot do that for all, so each tenant has
/// a generation of its own in `inbox_replay`, which follows that of the model, and which its handlers lock.
///
/// Thread-safety: any thread.
final class TenantResets {
    private static final ReplayRequest RESET = new ReplayRequest("the application", "the reset of one tenant");

    private final String group;
    private final ReadModel.Context context;
    private final Collection<Runnable> resetHandlers;
    private final Map<String, Integer> generations = new ConcurrentHashMap<>();

    TenantResets(String group, ReadModel.Context context, Collection<Runnable> resetHandlers) {
        this.group = group;
        this.context = context;
        this.resetHandlers = resetHandlers;
    }

    /// Returns the name of the current tenant's row, which without tenants is that of the model.
    String consumer() {
        return context.tenancy().current().qualify(group);
    }

    /// Resets the tenants whose database is up. The others follow when it is back.
    ///
    /// @throws RuntimeException what a reset handler has thrown, once all tenants were tried
    void catchUpAll(Generation generation) {
        var tenancy = context.tenancy();
        if (tenancy.hasTenants() && generation.number > 0) {
            var behind = tenancy.databases().stream()
                    .flatMap(database -> database.tenants().stream())
                    .filter(tenant -> isBehind(tenant, generation) && tenancy.isReachable(tenant));
            tenancy.current().forEach(behind.toList(), _ -> catchUp(generation));
        }
    }

    /// Resets the current tenant, unless it has this generation. Must be called outside a transaction.
    void catchUp(Generation generation) {
        var tenant = context.tenancy().current().get();
        if (!context.tenancy().hasTenants() || !isBehind(tenant, generation)) {
            return;
        }
        var tables = context.tables();
        context.transactions()
                .execute(context.transactions().readCommitted(), group, "the reset of its read model", _ -> {
                    tables.lock(consumer());
                    if (tables.numberOf(consumer()).orElse(-1) < generation.number) {
                        // Once a replay has ended, nothing would rebuild the rows, as of a tenant that was restored.
                        if (generation.isReplaying()) {
                            resetHandlers.forEach(Runnable::run);
                        }
                        tables.begin(consumer(), generation.number, RESET, new History(Map.of(), "", null));
                    }
                });
        generations.merge(tenant, generation.number, Math::max);
    }

    /// Has the current tenant's row read again, because its database may have been restored or replaced.
    void forget() {
        generations.remove(context.tenancy().current().get());
    }

    private boolean isBehind(String tenant, Generation generation) {
        return generations.getOrDefault(tenant, -1) < generation.number;
    }
}
