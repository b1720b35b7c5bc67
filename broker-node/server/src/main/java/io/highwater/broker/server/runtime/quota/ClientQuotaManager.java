package io.highwater.broker.server.runtime.quota;

import io.highwater.broker.core.controller.image.QuotaKey;
import io.highwater.broker.core.controller.image.QuotaLimit;
import io.highwater.broker.core.controller.image.QuotaLimit.Sharers;
import io.highwater.broker.core.controller.topic.ControllerMutationQuota;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.quota.Meter;
import io.highwater.broker.core.quota.Meters;
import io.highwater.broker.core.quota.SlidingRate;
import io.highwater.broker.core.quota.TokenBucket;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.QuotaMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Holds clients to the quotas that the metadata names. Clients that share a quota may be connected to any shard;
/// what they use is counted by one of them, so a charge is a message to it. Without quotas a charge is one look
/// at the metadata.
///
/// Thread-safety: every method from every shard.
/// Source: KIP-13, KIP-124, KIP-219, KIP-599.
public final class ClientQuotaManager {

    private static final CompletionStage<Integer> FREE = CompletableFuture.completedFuture(0);
    private static final String FURTHER_CLIENTS = "<further clients>";
    private static final double PERCENT_PER_NANO = 100 / 1e9;

    private final MetadataCache metadata;
    private final Shards shards;
    private final QuotaSettings settings;
    private final QuotaMetrics metrics;
    /// One for each shard, by its id; touched on that shard only.
    private final List<Meters<Sharers, SlidingRate>> rates = new ArrayList<>();
    /// Touched on the controller's shard only.
    private final Meters<Sharers, TokenBucket> mutations;

    /// @param id its `client.id`
    public record Client(String user, String id) {}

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
    private static <M extends Meter> M meter(Meters<Sharers, M> meters, Sharers sharers, String user, long nowMs) {
        return meters.of(
                        sharers,
                        user,
                        sharers.user().length() + sharers.clientId().length(),
                        nowMs)
                .orElseGet(() -> meters.of(new Sharers(sharers.key(), user, FURTHER_CLIENTS), nowMs));
    }

    /// Whether there are any quotas.
    public boolean areInForce() {
        return !metadata.image().quotas().isEmpty();
    }

    /// Counts what a client sent to be appended. Completes on any shard with how long it has to wait, in
    /// milliseconds.
    public CompletionStage<Integer> produced(Client client, int bytes) {
        return charge(QuotaKey.PRODUCER_BYTE_RATE, client, (rate, perSecond, nowMs) -> {
            rate.record(bytes, nowMs);
            return rate.throttleMs(perSecond, nowMs);
        });
    }

    /// Counts what a client is about to get, unless it has to wait: then it gets nothing and nothing is
    /// counted. A single batch may be larger than all that the client may fetch at once; it gets that batch
    /// when it could have fetched so much.
    public CompletionStage<Integer> fetched(Client client, long bytes) {
        return charge(QuotaKey.CONSUMER_BYTE_RATE, client, (rate, perSecond, nowMs) -> {
            double first = Math.min((double) bytes, perSecond * burstSeconds());
            rate.record(first, nowMs);
            long throttleMs = rate.throttleMs(perSecond, nowMs);
            rate.record(throttleMs > 0 ? -first : bytes - first, nowMs);
            return throttleMs;
        });
    }

    /// Counts records that a share consumer holds already. It gets them in any case, and waits afterwards.
    public CompletionStage<Integer> acquired(Client client, long bytes) {
        return charge(QuotaKey.CONSUMER_BYTE_RATE, client, (rate, perSecond, nowMs) -> {
            rate.record((double) bytes, nowMs);
            return rate.throttleMs(perSecond, nowMs);
        });
    }

    /// Counts the time that a request kept a thread busy. No client waits longer than a window for it.
    public CompletionStage<Integer> worked(Client client, long nanos) {
        return charge(QuotaKey.REQUEST_PERCENTAGE, client, (rate, percent, nowMs) -> {
            rate.record(nanos * PERCENT_PER_NANO, nowMs);
            return Math.min(settings.clients().sizeMs(), rate.throttleMs(percent, nowMs));
        });
    }

    /// How much a client may fetch at once: more would be refused again and again, however long it waits.
    public int maxFetchBytes(Client client) {
        if (!areInForce()) {
            return Integer.MAX_VALUE;
        }
        return limit(QuotaKey.CONSUMER_BYTE_RATE, client)
                .map(limit -> (int) Math.clamp(limit.perSecond() * burstSeconds(), 1, Integer.MAX_VALUE))
                .orElse(Integer.MAX_VALUE);
    }

    /// What is used within so many seconds is never too much if nothing was used before; see [SlidingRate].
    private long burstSeconds() {
        return Math.max(1, settings.clients().count() - 1)
                * TimeUnit.MILLISECONDS.toSeconds(settings.clients().sizeMs());
    }

    /// A client's quota of partitions, for one request.
    ///
    /// @param strict whether the request is refused while the quota is exceeded; older clients are only told to
    /// wait
    public Mutations mutations(Client client, boolean strict) {
        return new Mutations(limit(QuotaKey.CONTROLLER_MUTATION_RATE, client), client.user(), strict);
    }

    private CompletionStage<Integer> charge(QuotaKey key, Client client, Charge charge) {
        var limit = limit(key, client);
        if (limit.isEmpty()) {
            return FREE;
        }
        Sharers who = limit.get().who();
        Shard owner = shards.all().get(Math.floorMod(who.hashCode(), rates.size()));
        return owner.ask(() -> {
            long nowMs = TimeUnit.NANOSECONDS.toMillis(owner.nanoTime());
            SlidingRate rate = meter(rates.get(owner.id()), who, client.user(), nowMs);
            long throttleMs = charge.throttleMs(rate, limit.get().perSecond(), nowMs);
            return CompletableFuture.completedFuture(throttled(key, throttleMs));
        });
    }

    /// Counts something and says how long to wait, on the shard that owns the rate.
    @FunctionalInterface
    private interface Charge {
        long throttleMs(SlidingRate rate, double perSecond, long nowMs);
    }

    private int throttled(QuotaKey key, long throttleMs) {
        if (throttleMs > 0) {
            metrics.throttled(key.configName(), throttleMs);
        }
        return (int) Math.min(Integer.MAX_VALUE, throttleMs);
    }

    private Optional<QuotaLimit> limit(QuotaKey key, Client client) {
        var quotas = metadata.image().quotas();
        return quotas.isEmpty() ? Optional.empty() : quotas.limit(key, client.user(), client.id());
    }

    /// What one request may still do to partitions, and how long its client has to wait after it.
    ///
    /// Thread-safety: none; owned by the controller's shard.
    public final class Mutations implements ControllerMutationQuota {
        private final Optional<QuotaLimit> limit;
        private final String user;
        private final boolean strict;
        private long throttleMs;

        private Mutations(Optional<QuotaLimit> limit, String user, boolean strict) {
            this.user = user;
            this.limit = limit;
            this.strict = strict;
        }

        @Override
        public boolean admits(int partitions) {
            return limit.isEmpty() || admits(limit.get(), partitions);
        }

        private boolean admits(QuotaLimit quota, int partitions) {
            long nowMs = TimeUnit.NANOSECONDS.toMillis(shards.first().nanoTime());
            TokenBucket bucket = meter(mutations, quota.who(), user, nowMs);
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
