package io.highwater.listeners.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Enforces the timeout of each handler. Spring's transaction timeout is checked only by SQL statements, so a handler
/// that hangs elsewhere would keep its inbox rows locked, and block the next owner of its partition.
///
/// Thread-safety: any thread.
public final class HandlerTimeout {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerTimeout.class);

    /// How long a call may ignore its abort, as a read from a socket does, before its thread is abandoned.
    private static final Duration GRACE = Duration.ofSeconds(5);

    /// The number of abandoned threads at which the instance needs a restart, because nothing else ends them.
    private static final int TOO_MANY_ABANDONED = 10;

    private final Duration limit;
    private final LongSupplier nowNs;
    private final Map<Thread, Run> runs = new ConcurrentHashMap<>();
    private final Map<Thread, Run> abandoned = new ConcurrentHashMap<>();

    /// @param hasCommitted whether the message has taken effect, so that only a callback after the commit is stuck
    public record AbandonedCall(HandlerTimeoutException failure, boolean hasCommitted, AfterRollback afterRollback) {}

    public HandlerTimeout(Duration limit, LongSupplier nowNs) {
        this.limit = limit;
        this.nowNs = nowNs;
    }

    /// Starts the timeout for the current thread, which must also close the result. Until then, it replaces the
    /// timeout of an enclosing run.
    ///
    /// @throws HandlerTimeoutException if the thread is abandoned or aborted, and so must not begin further work
    Run begin(String group, String subject) {
        Optional.ofNullable(abandoned.get(Thread.currentThread())).ifPresent(Run::throwIfAborted);
        var enclosing = runs.get(Thread.currentThread());
        if (enclosing != null) {
            enclosing.throwIfAborted();
        }
        var run = new Run(group, subject, enclosing);
        runs.put(run.thread, run);
        return run;
    }

    /// Returns the run that the current thread has begun.
    Run current() {
        return Objects.requireNonNull(runs.get(Thread.currentThread()));
    }

    /// Whether no handler is running, apart from abandoned ones.
    public boolean isIdle() {
        return active().findAny().isEmpty();
    }

    private Stream<Run> active() {
        return runs.values().stream().filter(run -> !abandoned.containsKey(run.thread));
    }

    /// Applies the timeout to work outside a transaction.
    ///
    /// @param subject a description of the work, for health details and error messages
    /// @throws HandlerTimeoutException after an abort, whatever the work has returned or thrown
    public <T> T call(String group, String subject, Supplier<T> work) {
        var run = begin(group, subject);
        try (run) {
            return work.get();
        } finally {
            run.throwIfAborted();
        }
    }

    /// Like [#call], for work without a result.
    public void run(String group, String subject, Runnable work) {
        call(group, subject, () -> {
            work.run();
            return true;
        });
    }

    /// Aborts the transaction of each call that has exceeded the timeout, and interrupts its thread.
    public void abortOverdue() {
        abandoned.keySet().removeIf(thread -> !thread.isAlive());
        runs.values().forEach(Run::abortIfOverdue);
    }

    /// Gives up a thread whose call has ignored its abort.
    public Optional<AbandonedCall> abandonIfStuck(Thread thread) {
        return Optional.ofNullable(runs.get(thread)).flatMap(Run::abandonIfStuck);
    }

    public boolean isAbandoned(Thread thread) {
        return abandoned.containsKey(thread);
    }

    /// Describes the handlers that have used a tenth of the timeout.
    public List<String> slow() {
        return active().filter(run -> run.hasTaken(limit.dividedBy(10)))
                .map(run -> "a slow handler of %s: %s".formatted(run.group, run.describe()))
                .toList();
    }

    /// Describes the calls whose threads are abandoned.
    public List<String> abandoned() {
        return abandoned.values().stream()
                .map(run -> "%s: %s".formatted(run.group, run.describe()))
                .toList();
    }

    /// Describes an abandoned call of each group, if there are so many that the instance needs a restart.
    public Map<String, String> hanging() {
        return abandoned.size() < TOO_MANY_ABANDONED
                ? Map.of()
                : abandoned.values().stream()
                        .collect(Collectors.toMap(
                                run -> run.group, run -> "handlers hang: " + run.describe(), (one, other) -> one));
    }

    /// One timed transaction or call. Its lock keeps an abort from hitting later work of the thread or connection.
    final class Run implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final String group;
        private final @Nullable Run enclosing;
        final AfterRollback afterRollback = new AfterRollback();
        private volatile long startNs = nowNs.getAsLong();
        private volatile String subject;

        /// Read without the lock, which is held while an abort waits for the database.
        private volatile OptionalLong abortedNs = OptionalLong.empty();

        private @Nullable Backend backend;
        private @Nullable Connection pooled;
        private @Nullable HandlerTimeoutException timedOut;
        private boolean hasCommitted;
        private boolean closed;

        private Run(String group, String subject, @Nullable Run enclosing) {
            this.enclosing = enclosing;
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

        /// Sets the transaction's connection, or null before it goes back to the pool.
        synchronized void uses(@Nullable Connection connection, @Nullable Backend itsBackend) {
            pooled = connection;
            backend = itsBackend;
        }

        synchronized void committed() {
            hasCommitted = true;
        }

        synchronized Optional<HandlerTimeoutException> timedOut() {
            return Optional.ofNullable(timedOut);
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
            if (enclosing == null) {
                runs.remove(thread);
            } else {
                enclosing.restart(enclosing.subject);
                runs.put(thread, enclosing);
            }
            if (timedOut != null) {
                Thread.interrupted(); // The interrupt was meant only for this call.
            }
        }

        private boolean hasTaken(Duration time) {
            return elapsed().compareTo(time) >= 0;
        }

        private Duration elapsed() {
            return Duration.ofNanos(nowNs.getAsLong() - startNs);
        }

        private String describe() {
            return "%s has taken %s s, and highwater.listener.handler-timeout is %s s"
                    .formatted(subject, elapsed().toSeconds(), limit.toSeconds());
        }

        private synchronized void abortIfOverdue() {
            if (closed || !hasTaken(limit)) {
                return;
            }
            if (timedOut == null) {
                timedOut = new HandlerTimeoutException(describe());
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
            abortedNs = OptionalLong.of(abortedNs.orElseGet(nowNs));
        }

        private Optional<AbandonedCall> abandonIfStuck() {
            var now = nowNs.getAsLong();
            return now - abortedNs.orElse(now) < GRACE.toNanos() ? Optional.empty() : abandon();
        }

        private synchronized Optional<AbandonedCall> abandon() {
            if (closed) {
                return Optional.empty();
            }
            abandoned.put(thread, this);
            LOG.atError()
                    .addKeyValue("group", group)
                    .log("a handler of the group {} ignores its abort; abandoning {}", group, thread.getName());
            try {
                if (pooled != null) {
                    pooled.getNetworkTimeout(); // A pool replaces a connection once it sees a call fail on it.
                }
            } catch (SQLException expected) {
                LOG.debug("the pool has seen that the connection of an abandoned handler is closed");
            }
            return Optional.of(new AbandonedCall(Objects.requireNonNull(timedOut), hasCommitted, afterRollback));
        }
    }
}
