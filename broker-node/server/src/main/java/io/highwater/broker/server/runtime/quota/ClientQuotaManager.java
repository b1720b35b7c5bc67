package io.highwater.broker.server.runtime.quota;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.QuotaKey;
import io.highwater.broker.core.controller.image.QuotaLimit;
import io.highwater.broker.core.controller.image.QuotaLimit.Sharers;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.topic.ControllerMutationQuota;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.quota.Meter;
import io.highwater.broker.core.quota.Meters;
import io.highwater.broker.core.quota.SlidingRate;
import io.highwater.broker.core.quota.TokenBucket;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.QuotaMetrics;
import io.highwater.broker.server.metrics.QuotaMetrics.TenantTraffic;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;

/// Enforces the client quotas in the metadata. Clients that share a quota may be connected to any shard, so one shard
/// owns the quota's meter and receives charges as tasks. Without quotas, a charge is a single metadata lookup.
///
/// Thread-safety: any shard. Source: KIP-13, KIP-124, KIP-219, KIP-599.
public final class ClientQuotaManager {

    private static final CompletionStage<Integer> FREE = CompletableFuture.completedFuture(0);
    private static final String FURTHER_CLIENTS = "<further clients>";
    private static final String ANY_USER = "<any user>";
    private static final double PERCENT_PER_NANO = 100 / 1e9;

    private final MetadataCache metadata;
    private final Shards shards;
    private final QuotaSettings settings;
    private final QuotaMetrics metrics;
    /// The meters, indexed by shard id; each entry is accessed only on its shard.
    private final List<Meters<Sharers, SlidingRate>> rates = new ArrayList<>();
    /// The meters for partition mutations; accessed only on the controller's shard.
    private final Meters<Sharers, TokenBucket> mutations;

    /// @param id the `client.id`
    /// @param tenant the tenant, whose rate limits apply in addition to the client's quotas
    public record Client(String user, String id, Optional<Tenant> tenant) {
        private String owner() {
            return tenant.map(Tenant::owner).orElse(user);
        }
    }

    /// A meter with its limit.
    private record Rate(SlidingRate meter, double perSecond) {}

    public ClientQuotaManager(
            MetadataCache metadata, Shards shards, QuotaSettings settings, QuotaMetrics metrics, Limits limits) {
        this.metadata = metadata;
        this.shards = shards;
        this.settings = settings;
        this.metrics = metrics;
        Supplier<Budget> part = () -> meterBudget(limits, shards);
        shards.all().forEach(_ -> rates.add(new Meters<>(() -> new SlidingRate(settings.clients()), part.get())));
        this.mutations = new Meters<>(() -> new TokenBucket(settings.mutation()), part.get());
    }

    /// Returns one equal part of the meter budget. There is one per shard, one for mutations and one for IP
    /// addresses.
    public static Budget meterBudget(Limits limits, Shards shards) {
        return limits.part(Limit.QUOTA_METERS, shards.all().size() + 2);
    }

    /// Returns the client's meter. A user's client ids that exceed the meter budget share one meter.
    private static <M extends Meter> M meter(Meters<Sharers, M> meters, Sharers sharers, Client client, long nowMs) {
        return meters.of(
                        sharers,
                        client.owner(),
                        sharers.user().length() + sharers.clientId().length(),
                        nowMs)
                .orElseGet(() -> meters.of(new Sharers(sharers.key(), client.user(), FURTHER_CLIENTS), nowMs));
    }

    /// Whether usage must be recorded, because there are quotas or tenants.
    public boolean areInForce() {
        MetadataImage image = metadata.image();
        return !image.quotas().isEmpty() || !image.tenants().isEmpty();
    }

    /// Records produced bytes. Completes on any shard with the throttle time in milliseconds.
    public CompletionStage<Integer> produced(Client client, int bytes) {
        count(client, TenantTraffic::bytesIn, bytes);
        return charge(QuotaKey.PRODUCER_BYTE_RATE, client, (all, nowMs) -> record(all, bytes, nowMs));
    }

    /// Records the bytes of a fetch response, unless the client is throttled: it then gets no records, and nothing
    /// is recorded. A batch larger than the client's burst is allowed once the whole burst is available.
    public CompletionStage<Integer> fetched(Client client, long bytes) {
        Charge unlessThrottled = (all, nowMs) -> {
            double perSecond = all.stream().mapToDouble(Rate::perSecond).min().orElseThrow();
            double first = Math.min((double) bytes, perSecond * burstSeconds());
            long throttleMs = record(all, first, nowMs);
            record(all, throttleMs > 0 ? -first : bytes - first, nowMs);
            return throttleMs;
        };
        return charge(QuotaKey.CONSUMER_BYTE_RATE, client, unlessThrottled).thenApply(throttleMs -> {
            count(client, TenantTraffic::bytesOut, throttleMs > 0 ? 0 : bytes);
            return throttleMs;
        });
    }

    /// Records bytes that a share consumer has already acquired. It always gets them, and is throttled afterwards.
    public CompletionStage<Integer> acquired(Client client, long bytes) {
        count(client, TenantTraffic::bytesOut, bytes);
        return charge(QuotaKey.CONSUMER_BYTE_RATE, client, (all, nowMs) -> record(all, (double) bytes, nowMs));
    }

    /// Records a request's thread time. The throttle time is capped at one quota window.
    public CompletionStage<Integer> worked(Client client, long nanos) {
        return charge(
                QuotaKey.REQUEST_PERCENTAGE,
                client,
                (all, nowMs) -> Math.min(settings.clients().sizeMs(), record(all, nanos * PERCENT_PER_NANO, nowMs)));
    }

    /// Returns the largest fetch that the quota allows; a larger one would be throttled however long the client
    /// waits.
    public int maxFetchBytes(Client client) {
        if (!areInForce()) {
            return Integer.MAX_VALUE;
        }
        return limits(QuotaKey.CONSUMER_BYTE_RATE, client).stream()
                .mapToInt(limit -> (int) Math.clamp(limit.perSecond() * burstSeconds(), 1, Integer.MAX_VALUE))
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    /// Returns how many seconds' worth of quota an idle client may use at once; see [SlidingRate].
    private long burstSeconds() {
        return Math.max(1, settings.clients().count() - 1)
                * TimeUnit.MILLISECONDS.toSeconds(settings.clients().sizeMs());
    }

    /// Returns the client's partition mutation quota for one request.
    ///
    /// @param strict whether the request is rejected while the quota is exceeded; older clients are only throttled
    public Mutations mutations(Client client, boolean strict) {
        return new Mutations(limit(QuotaKey.CONTROLLER_MUTATION_RATE, client), client, strict);
    }

    private CompletionStage<Integer> charge(QuotaKey key, Client client, Charge charge) {
        List<QuotaLimit> limits = limits(key, client);
        if (limits.isEmpty()) {
            return FREE;
        }
        // One shard owns all meters of a tenant, so that a request is charged to both user and tenant, or to neither.
        int hash = client.tenant().isPresent()
                ? client.owner().hashCode()
                : limits.getFirst().who().hashCode();
        Shard home = shards.all().get(Math.floorMod(hash, rates.size()));
        return home.ask(() -> {
            long nowMs = TimeUnit.NANOSECONDS.toMillis(home.nanoTime());
            long throttleMs = charge.throttleMs(
                    limits.stream()
                            .map(limit -> rate(rates.get(home.id()), limit, client, nowMs))
                            .toList(),
                    nowMs);
            count(client, TenantTraffic::throttleMs, throttleMs);
            return CompletableFuture.completedFuture(throttled(key, throttleMs));
        });
    }

    /// Pairs a limit with its meter. A tenant's own meter is exempt from the budget: clients cannot create more.
    private static Rate rate(Meters<Sharers, SlidingRate> meters, QuotaLimit limit, Client client, long nowMs) {
        boolean isOfTenant = client.tenant().isPresent() && limit.who().user().equals(client.owner());
        return new Rate(
                isOfTenant ? meters.of(limit.who(), nowMs) : meter(meters, limit.who(), client, nowMs),
                limit.perSecond());
    }

    /// Records an amount in all meters, and returns the longest throttle time.
    private static long record(List<Rate> rates, double amount, long nowMs) {
        long throttleMs = 0;
        for (Rate rate : rates) {
            rate.meter().record(amount, nowMs);
            throttleMs = Math.max(throttleMs, rate.meter().throttleMs(rate.perSecond(), nowMs));
        }
        return throttleMs;
    }

    private void count(Client client, Function<TenantTraffic, LongAdder> counter, long amount) {
        client.tenant()
                .ifPresent(
                        tenant -> counter.apply(metrics.ofTenant(tenant.name())).add(amount));
    }

    /// Records usage and returns the throttle time; runs on the shard that owns the meters.
    @FunctionalInterface
    private interface Charge {
        long throttleMs(List<Rate> rates, long nowMs);
    }

    private int throttled(QuotaKey key, long throttleMs) {
        if (throttleMs > 0) {
            metrics.throttled(key.configName(), throttleMs);
        }
        return (int) Math.min(Integer.MAX_VALUE, throttleMs);
    }

    /// Returns the client's quota and its tenant's rate limit, where set.
    private List<QuotaLimit> limits(QuotaKey key, Client client) {
        var all = new ArrayList<QuotaLimit>();
        limit(key, client).ifPresent(all::add);
        client.tenant().flatMap(tenant -> tenant.rate(key)).ifPresent(all::add);
        return all;
    }

    private Optional<QuotaLimit> limit(QuotaKey key, Client client) {
        var quotas = metadata.image().quotas();
        return quotas.isEmpty()
                ? Optional.empty()
                : quotas.limit(key, client.user(), client.id()).map(limit -> withinTenant(limit, client));
    }

    /// Scopes a client id's quota to the tenant, so that tenants with the same client id do not share it.
    private static QuotaLimit withinTenant(QuotaLimit limit, Client client) {
        Sharers who = limit.who();
        return client.tenant().isPresent() && who.user().isEmpty()
                ? new QuotaLimit(new Sharers(who.key(), client.owner() + ANY_USER, who.clientId()), limit.perSecond())
                : limit;
    }

    /// The partition mutation quota of one request, and the throttle time that results from it.
    ///
    /// Thread-safety: none; owned by the controller's shard.
    public final class Mutations implements ControllerMutationQuota {
        private final Optional<QuotaLimit> limit;
        private final Client client;
        private final boolean strict;
        private long throttleMs;

        private Mutations(Optional<QuotaLimit> limit, Client client, boolean strict) {
            this.client = client;
            this.limit = limit;
            this.strict = strict;
        }

        @Override
        public boolean admits(int partitions) {
            return limit.isEmpty() || admits(limit.get(), partitions);
        }

        private boolean admits(QuotaLimit quota, int partitions) {
            long nowMs = TimeUnit.NANOSECONDS.toMillis(shards.first().nanoTime());
            TokenBucket bucket = meter(mutations, quota.who(), client, nowMs);
            if (strict) {
                throttleMs = bucket.throttleMs(quota.perSecond(), nowMs);
                if (throttleMs > 0) {
                    return false;
                }
                bucket.take(partitions, quota.perSecond(), nowMs);
            } else {
                bucket.take(partitions, quota.perSecond(), nowMs);
                throttleMs = bucket.throttleMs(quota.perSecond(), nowMs);
            }
            return true;
        }

        /// Returns the throttle time in milliseconds; to be called after the controller has handled the
        /// request.
        public int throttleMs() {
            return throttled(QuotaKey.CONTROLLER_MUTATION_RATE, throttleMs);
        }
    }
}
