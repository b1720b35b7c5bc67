package io.highwater.broker.server.runtime.quota;

import io.highwater.broker.core.controller.image.ClientQuotasImage;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.quota.Meters;
import io.highwater.broker.core.quota.SlidingRate;
import io.highwater.broker.server.metrics.QuotaMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.shard.Background;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Enforces the connection creation rate per IP address. Connections of an address arrive on any shard, and are checked
/// before they belong to one, so this class uses a lock. The lock is not acquired while no quota is set.
///
/// Source: KIP-612.
public final class ConnectionRates {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionRates.class);
    private static final String QUOTA = "connection_creation_rate";

    private final MetadataCache metadata;
    private final QuotaMetrics metrics;
    private final Background background;
    private final long longestMs;
    private volatile Names names = new Names(ClientQuotasImage.EMPTY, Map.of());
    private final ReentrantLock lock = new ReentrantLock();

    /// The meters by IP address; guarded by `lock`.
    private final Meters<String, SlidingRate> rates;

    public ConnectionRates(
            MetadataCache metadata,
            Background background,
            QuotaSettings settings,
            QuotaMetrics metrics,
            Budget meters) {
        this.background = background;
        this.metadata = metadata;
        this.metrics = metrics;
        this.longestMs = settings.clients().sizeMs();
        this.rates = new Meters<>(() -> new SlidingRate(settings.clients()), meters);
    }

    /// Records a new connection, unless it exceeds the quota. It must then be closed after the returned delay,
    /// which slows down a client that reconnects immediately.
    ///
    /// @return the delay in milliseconds; 0 if the connection is accepted
    public long delayMs(InetAddress address) {
        var quotas = metadata.image().quotas();
        if (quotas.isEmpty()) {
            return 0;
        }
        OptionalDouble limit = quotas.connectionRate(nameOf(address, quotas));
        if (limit.isEmpty()) {
            return 0;
        }
        long delayMs = record(address, limit.getAsDouble());
        if (delayMs > 0) {
            metrics.throttled(QUOTA, delayMs);
        }
        return delayMs;
    }

    /// Returns an address's name in the quotas; the address itself if it has none, or the names are not resolved
    /// yet.
    private String nameOf(InetAddress address, ClientQuotasImage quotas) {
        Names known = names;
        if (!known.isOf(quotas)) {
            names = new Names(quotas, known.byAddress());
            background.run(() -> names = Names.resolve(quotas));
        }
        String number = address.getHostAddress();
        return known.byAddress().getOrDefault(number, number);
    }

    /// Maps IP addresses to their names in the quotas, which may be host names or differ from Java's notation.
    private record Names(ClientQuotasImage quotas, Map<String, String> byAddress) {
        @SuppressWarnings("ReferenceEquality") // the same instance, not an equal one
        boolean isOf(ClientQuotasImage image) {
            return quotas == image;
        }

        /// Resolves the host names in the quotas. May block on DNS.
        static Names resolve(ClientQuotasImage quotas) {
            var byAddress = new HashMap<String, String>();
            for (String name : quotas.addresses()) {
                try {
                    byAddress.put(InetAddress.getByName(name).getHostAddress(), name);
                } catch (UnknownHostException e) {
                    LOG.atWarn()
                            .addKeyValue("address", name)
                            .log("the host name of a connection quota cannot be resolved");
                }
            }
            return new Names(quotas, Map.copyOf(byAddress));
        }
    }

    private long record(InetAddress address, double limit) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        lock.lock();
        try {
            // Addresses that exceed the meter budget share one meter.
            String number = address.getHostAddress();
            SlidingRate rate =
                    rates.of(number, Budget.ANONYMOUS, number.length(), nowMs).orElseGet(() -> rates.of("", nowMs));
            rate.record(1, nowMs);
            long delayMs = Math.min(longestMs, rate.throttleMs(limit, nowMs));
            if (delayMs > 0) {
                rate.record(-1, nowMs);
            }
            return delayMs;
        } finally {
            lock.unlock();
        }
    }
}
