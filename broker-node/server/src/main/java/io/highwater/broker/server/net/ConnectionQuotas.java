package io.highwater.broker.server.net;

import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/// Limits the connections that are authenticated or need no authentication, in total and per address. All shards share
/// it, because the limits are node-wide. They may change at any time, without closing existing connections.
final class ConnectionQuotas {
    private final LongSupplier max;
    private final LongSupplier maxPerAddress;
    private final AtomicInteger open = new AtomicInteger();
    private final ConcurrentHashMap<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();

    ConnectionQuotas(LongSupplier max, LongSupplier maxPerAddress) {
        this.max = max;
        this.maxPerAddress = maxPerAddress;
    }

    /// Counts a new connection, or returns false without counting it if a limit is reached.
    boolean tryOpen(InetAddress address) {
        if (open.incrementAndGet() > max.getAsLong()) {
            open.decrementAndGet();
            return false;
        }
        if (byAddress.merge(address, 1, Integer::sum) > maxPerAddress.getAsLong()) {
            close(address);
            return false;
        }
        return true;
    }

    void close(InetAddress address) {
        open.decrementAndGet();
        byAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }
}
