package io.highwater.outbox.consume.internal.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.TransactionTimedOutException;

/// Enforces the timeout of each handler. Spring's transaction timeout is checked only by SQL statements, so a handler
/// that hangs elsewhere would keep its inbox rows locked, and block the next owner of its partition.
///
/// Thread-safety: any thread.
public final class HandlerTimeout {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerTimeout.class);

    private static final Duration WARN_AFTER = Duration.ofMinutes(5);

    private final Duration limit;
    private final boolean aborts;
    private final LongSupplier nowNs;
    private final Map<Thread, Run> runs = new ConcurrentHashMap<>();

    /// @param limit the handler timeout; null to only report slow handlers
    public HandlerTimeout(@Nullable Duration limit, LongSupplier nowNs) {
        this.limit = Objects.requireNonNullElse(limit, WARN_AFTER);
        this.aborts = limit != null;
        this.nowNs = nowNs;
    }

    /// Starts the timeout for the current thread, which must also close the result.
    Run begin(String group, String subject) {
        var run = new Run(group, subject);
        runs.put(run.thread, run);
        return run;
    }

    /// Returns the run that the current thread has begun.
    Run current() {
        return Objects.requireNonNull(runs.get(Thread.currentThread()));
    }

    /// Whether no handler is running.
    public boolean isIdle() {
        return runs.isEmpty();
    }

    /// Applies the timeout to work outside a transaction.
    ///
    /// @param subject a description of the work, for health details and error messages
    /// @throws TransactionTimedOutException after an abort, whatever the work has returned or thrown
    public <T> T call(String group, String subject, Supplier<T> work) {
        var run = begin(group, subject);
        try (run) {
            return work.get();
        } finally {
            run.throwIfAborted();
        }
    }

    /// Aborts the transaction of a thread that has exceeded the timeout, and interrupts the thread.
    ///
    /// @return whether it was aborted. Without a configured timeout, only a warning is logged
    public boolean abortIfOverdue(Thread thread) {
        var run = runs.get(thread);
        if (run == null || !run.hasTaken(limit)) {
            return false;
        }
        if (aborts) {
            return run.abort();
        }
        run.warnOnce();
        return false;
    }

    /// Describes the handlers that have used a tenth of the timeout.
    public List<String> slow() {
        return runs.values().stream()
                .filter(run -> run.hasTaken(limit.dividedBy(10)))
                .map(run -> "a slow handler of %s: %s".formatted(run.group, run.describe()))
                .toList();
    }

    /// Describes, by group, the handlers that have exceeded the timeout and have not returned.
    public Map<String, String> hanging() {
        return runs.values().stream()
                .filter(run -> aborts && run.hasTaken(limit))
                .collect(Collectors.toMap(
                        run -> run.group, run -> "a handler hangs: " + run.describe(), (one, other) -> one));
    }

    /// One timed transaction or call. Its lock keeps an abort from hitting later work of the thread or connection.
    final class Run implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private volatile long startNs = nowNs.getAsLong();
        private final String group;
        private volatile String subject;
        private @Nullable Backend backend;
        private @Nullable TransactionTimedOutException timedOut;
        private boolean warned;
        private boolean closed;

        private Run(String group, String subject) {
            this.group = group;
            this.subject = subject;
        }

        /// Restarts the timeout, unless the run has already been aborted.
        synchronized void restart(String next) {
            if (timedOut == null) {
                subject = next;
                startNs = nowNs.getAsLong();
            }
        }

        synchronized void uses(@Nullable Backend next) {
            backend = next;
        }

        /// Throws the timeout after an abort. Any other exception is then only a consequence of the abort.
        synchronized void throwIfAborted() {
            if (timedOut != null) {
                throw timedOut;
            }
        }

        @Override
        public synchronized void close() {
            closed = true;
            runs.remove(thread);
            if (timedOut != null) {
                Thread.interrupted(); // The consumer must not mistake the interrupt for a request to stop.
            }
        }

        private boolean hasTaken(Duration time) {
            return elapsed().compareTo(time) >= 0;
        }

        private Duration elapsed() {
            return Duration.ofNanos(nowNs.getAsLong() - startNs);
        }

        private String describe() {
            return "%s has taken %s s, and highwater.listener.handler-timeout is %s"
                    .formatted(subject, elapsed().toSeconds(), aborts ? limit.toSeconds() + " s" : "not set");
        }

        private synchronized void warnOnce() {
            if (!warned && !closed) {
                warned = true;
                var place = new Throwable(describe());
                place.setStackTrace(thread.getStackTrace());
                LOG.atWarn()
                        .addKeyValue("group", group)
                        .setCause(place)
                        .log("a handler may hang in the group {}", group);
            }
        }

        private synchronized boolean abort() {
            if (closed || !hasTaken(limit)) {
                return false;
            }
            if (timedOut == null) {
                timedOut = new TransactionTimedOutException(describe());
                timedOut.setStackTrace(thread.getStackTrace());
                LOG.atError()
                        .addKeyValue("group", group)
                        .setCause(timedOut)
                        .log("a handler hangs in the group {}; aborting it", group);
            }
            if (backend != null) {
                backend.abort();
                backend = null;
            }
            thread.interrupt();
            return true;
        }
    }
}
