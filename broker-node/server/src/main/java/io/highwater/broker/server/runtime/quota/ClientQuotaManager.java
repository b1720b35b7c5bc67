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
    /// Touched on the controller's shard only.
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

    /// An equal part for each shard, for mutations and for addresses.
    public static Budget meterBudget(Limits limits, Shards shards) {
        return limits.part(Limit.QUOTA_METERS, shards.all().size() + 2);
    }

    /// The client ids of a user that have no room for meters of their own share one.
    private static <M extends Meter> M meter(Meters<Sharers, M> meters, Sharers sharers, Client client, long nowMs) {
        return meters.of(
                        sharers,
                        client.owner(),
                        sharers.user().length() + sharers.clientId().length(),
                        nowMs)
                .orElseGet(() -> meters.of(new Sharers(sharers.key(), client.user(), FURTHER_CLIENTS), nowMs));
    }

    /// Whether anything has to be counted: there are quotas or tenants.
    public boolean areInForce() {
        MetadataImage image = metadata.image();
        return !image.quotas().isEmpty() || !image.tenants().isEmpty();
    }

    /// Counts what a client sent to be appended. Completes on any shard with how long it has to wait, in
    /// milliseconds.
    public CompletionStage<Integer> produced(Client client, int bytes) {
        count(client, TenantTraffic::bytesIn, bytes);
        return charge(QuotaKey.PRODUCER_BYTE_RATE, client, (all, nowMs) -> record(all, bytes, nowMs));
    }

    /// Counts what a client is about to get, unless it has to wait: then it gets nothing and nothing is
    /// counted. A single batch may be larger than all that the client may fetch at once; it gets that batch
    /// when it could have fetched so much.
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

    /// Counts records that a share consumer holds already. It gets them in any case, and waits afterwards.
    public CompletionStage<Integer> acquired(Client client, long bytes) {
        count(client, TenantTraffic::bytesOut, bytes);
        return charge(QuotaKey.CONSUMER_BYTE_RATE, client, (all, nowMs) -> record(all, (double) bytes, nowMs));
    }

    /// Counts the time that a request kept a thread busy. No client waits longer than a window for it.
    public CompletionStage<Integer> worked(Client client, long nanos) {
        return charge(
                QuotaKey.REQUEST_PERCENTAGE,
                client,
                (all, nowMs) -> Math.min(settings.clients().sizeMs(), record(all, nanos * PERCENT_PER_NANO, nowMs)));
    }

    /// How much a client may fetch at once: more would be refused again and again, however long it waits.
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

    /// A client's quota of partitions, for one request.
    ///
    /// @param strict whether the request is refused while the quota is exceeded; older clients are only told to
    /// wait
    public Mutations mutations(Client client, boolean strict) {
        return new Mutations(limit(QuotaKey.CONTROLLER_MUTATION_RATE, client), client, strict);
    }

    private CompletionStage<Integer> charge(QuotaKey key, Client client, Charge charge) {
        List<QuotaLimit> limits = limits(key, client);
        if (limits.isEmpty()) {
            return FREE;
        }
        // All meters of a tenant are on one shard, so that a request counts for its user and its tenant, or for
        // neither.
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

    /// A tenant's own meter needs no room: clients cannot make more of them.
    private static Rate rate(Meters<Sharers, SlidingRate> meters, QuotaLimit limit, Client client, long nowMs) {
        boolean isOfTenant = client.tenant().isPresent() && limit.who().user().equals(client.owner());
        return new Rate(
                isOfTenant ? meters.of(limit.who(), nowMs) : meter(meters, limit.who(), client, nowMs),
                limit.perSecond());
    }

    /// Counts an amount, and returns the longest wait.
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

    /// The client's own, and its tenant's.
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

    /// Tenants that use the same client id do not share its quota.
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

        /// How long the client has to wait, in milliseconds; to be asked when the request is decided.
        public int throttleMs() {
            return throttled(QuotaKey.CONTROLLER_MUTATION_RATE, throttleMs);
        }
    }
}
