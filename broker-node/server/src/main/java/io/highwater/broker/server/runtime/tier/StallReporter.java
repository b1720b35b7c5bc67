package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.server.runtime.cluster.Stalls;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.store.StoreException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports to the operator why tiering is stalled. An unavailable store, which fails every partition repeatedly, is
/// logged once an hour.
///
/// Thread-safety: any thread.
final class StallReporter {
    private static final Logger LOG = LoggerFactory.getLogger(StallReporter.class);
    private static final long REMINDER_MS = 3_600_000;

    private final Shard clock;
    private final Stalls stalls;
    private final Set<String> stalled = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> loggedMs = new ConcurrentHashMap<>();
    private volatile boolean closed;

    StallReporter(Shard clock, Stalls stalls) {
        this.clock = clock;
        this.stalls = stalls;
    }

    /// Reports a stall, which the health check lists until [#end] is called.
    void begin(String part, Throwable error) {
        stalled.add(part);
        stalls.begin(part, String.valueOf(cause(error).getMessage()));
        log(part, error);
    }

    void end(String part) {
        if (stalled.remove(part)) {
            stalls.end(part);
            if (stalled.isEmpty() && !closed) {
                loggedMs.clear();
                LOG.info("tiered storage is no longer stalled");
            }
        }
    }

    void log(String part, Throwable error) {
        Throwable cause = cause(error);
        long nowMs = clock.monotonicMs();
        loggedMs.values().removeIf(atMs -> nowMs - atMs > REMINDER_MS);
        String kind = cause instanceof StoreException ofStore ? ofStore.kind() : String.valueOf(cause.getMessage());
        if (!closed && loggedMs.putIfAbsent(kind, nowMs) == null) {
            boolean isExpected = cause instanceof StoreException
                    || cause instanceof DirectoryFaultException
                    || cause instanceof CorruptBatchException;
            (isExpected ? LOG.atError() : LOG.atError().setCause(cause)).log("{}: {}", part, cause.getMessage());
        }
    }

    int count() {
        return stalled.size();
    }

    /// Stops logging, because failures during shutdown are expected.
    void close() {
        closed = true;
    }

    static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }
}
