package io.highwater.broker.server.limit;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantLimit;
import io.highwater.broker.core.controller.image.TenantsImage;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The capacity and usage of each limit of a node. Every rejection is counted, and logged with the user at most once
/// per limit in ten seconds.
///
/// Thread-safety: any thread.
public final class Limits {
    private static final Logger LOG = LoggerFactory.getLogger(Limits.class);
    private static final long COMPLAINT_NS = TimeUnit.SECONDS.toNanos(10);

    private final Map<Limit, Watch> watches = new EnumMap<>(Limit.class);

    private final Supplier<TenantsImage> tenants;
    private volatile Runnable counting = () -> {};

    /// @param configured explicit capacities, which override those derived from the heap size
    public Limits(
            long heapBytes, Map<Limit, Long> configured, Supplier<TenantsImage> tenants, MetricRegistry registry) {
        this.tenants = tenants;
        for (Limit limit : Limit.values()) {
            watches.put(limit, new Watch(limit, configured.getOrDefault(limit, limit.capacity(heapBytes))));
        }
        registry.gauge(
                "highwater_limit_capacity",
                "The size of a limit, in bytes, connections or producers.",
                () -> samples(watch -> watch.capacity));
        registry.gauge("highwater_limit_used", "How much of a limit is used.", () -> {
            counting.run();
            return samples(watch -> watch.used.sum());
        });
        registry.counters(
                "highwater_limit_refusals_total",
                "How often a limit has refused something or closed a connection.",
                () -> samples(watch -> watch.refusals.sum()));
    }

    /// Registers a callback that updates the usage of limits that are only counted when the metrics are read.
    public void beforeReading(Runnable count) {
        counting = count;
    }

    public long capacity(Limit limit) {
        return watch(limit).capacity;
    }

    /// Returns the usage recorder, for a component that enforces the limit itself.
    public Usage usage(Limit limit) {
        return watch(limit);
    }

    /// Creates a budget with the limit's whole capacity, for a single component.
    public Budget budget(Limit limit) {
        return part(limit, 1);
    }

    /// Creates a budget with one of `parts` equal shares of the limit's capacity.
    public Budget part(Limit limit, int parts) {
        return new Budget(capacity(limit) / parts, usage(limit));
    }

    /// Returns the owner that a connection is charged to: its tenant, or else its user and listener. The listener
    /// separates nodes from clients that authenticate as the same user.
    public String connectionOwner(String listener, String user) {
        return tenants.get()
                .member(user)
                .map(Tenant.Member::tenant)
                .map(Tenant::owner)
                .orElse(user + " on " + listener);
    }

    /// Returns a tenant's usage of a limit that [Budget]s enforce.
    public long used(Limit limit, Tenant tenant) {
        return watch(limit).usedByOwner.getOrDefault(tenant.owner(), 0L);
    }

    /// Returns how often a tenant has been rejected by a limit.
    public long refusals(Limit limit, Tenant tenant) {
        return watch(limit).refusalsByTenant.getOrDefault(tenant.name(), 0L);
    }

    private Watch watch(Limit limit) {
        return Objects.requireNonNull(watches.get(limit));
    }

    private List<Sample> samples(ToLongFunction<Watch> value) {
        return watches.values().stream()
                .map(watch -> new Sample(Sample.label("limit", watch.limit.label()), (double) value.applyAsLong(watch)))
                .toList();
    }

    private final class Watch implements Usage {
        final Limit limit;
        final long capacity;
        final LongAdder used = new LongAdder();
        final LongAdder refusals = new LongAdder();
        final Map<String, Long> usedByOwner = new ConcurrentHashMap<>();
        final Map<String, Long> refusalsByTenant = new ConcurrentHashMap<>();
        private volatile long nextComplaintNs = System.nanoTime();

        Watch(Limit limit, long capacity) {
            this.limit = limit;
            this.capacity = capacity;
        }

        @Override
        public void changed(long amount) {
            used.add(amount);
        }

        @Override
        public void changed(String owner, long amount) {
            changed(amount);
            usedByOwner.merge(owner, amount, (before, more) -> before + more == 0 ? null : before + more);
        }

        @Override
        public long shareOf(String owner, long whole) {
            Optional<Tenant> tenant = tenants.get().withOwner(owner);
            return (limit == Limit.CONNECTIONS
                            ? tenant.flatMap(one -> one.limit(TenantLimit.CONNECTIONS))
                            : tenant.map(one -> one.shareOf(whole)))
                    .orElse(whole);
        }

        @Override
        public void refused(String owner) {
            Optional<String> tenant = tenants.get().withOwner(owner).map(Tenant::name);
            tenant.ifPresent(name -> refusalsByTenant.merge(name, 1L, Long::sum));
            refusals.increment();
            long nowNs = System.nanoTime();
            if (nowNs - nextComplaintNs >= 0) {
                nextComplaintNs = nowNs + COMPLAINT_NS;
                LOG.atWarn()
                        .addKeyValue("limit", limit.label())
                        .addKeyValue("user", owner)
                        .log(tenant.map(limit::complaint).orElseGet(limit::complaint));
            }
        }
    }
}
