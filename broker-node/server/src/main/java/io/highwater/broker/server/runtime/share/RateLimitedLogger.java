package io.highwater.broker.server.runtime.share;

import io.highwater.broker.server.runtime.shard.Shard;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/// Logs at most one warning in ten seconds, for retries that may affect a thousand groups.
///
/// Thread-safety: any thread.
final class RateLimitedLogger {
    private static final long INTERVAL_MS = 10_000;

    private final Logger log;
    private long nextMs = Long.MIN_VALUE;

    RateLimitedLogger(Logger log) {
        this.log = log;
    }

    synchronized LoggingEventBuilder about(String groupId, Shard clock) {
        boolean isDue = clock.monotonicMs() >= nextMs;
        if (isDue) {
            nextMs = clock.monotonicMs() + INTERVAL_MS;
        }
        return log.atLevel(isDue ? Level.WARN : Level.DEBUG).addKeyValue("group", "%.250s".formatted(groupId));
    }
}
