package io.highwater.outbox.internal.tenant;

import io.highwater.outbox.OutageLog;
import io.highwater.outbox.schema.SetupException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.TransientDataAccessResourceException;

/// A call that runs on a thread without a tenant, and whose callers share its result. They choose how long they wait,
/// whereas a connection pool waits half a minute for a database that is down.
///
/// Thread-safety: any thread.
final class SharedCall<T> {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration PATIENCE_AFTER_FAILURE = Duration.ofMillis(100);

    private final String what;
    private final Supplier<T> work;
    private final Duration longest;
    private final OutageLog outages;
    private final ClassLoader application = Thread.currentThread().getContextClassLoader();
    private @Nullable Attempt<T> latest;
    private volatile long endedNs;

    private record Attempt<T>(CompletableFuture<T> result, long startNs) {}

    /// Creates a call that is replaced after a minute, because a host may vanish without closing its connections.
    ///
    /// @param what the thing that is waited for, such as `the database of the tenant north`
    static <T> SharedCall<T> ofQuery(String what, Supplier<T> work) {
        return new SharedCall<>(what, work, Duration.ofMinutes(1));
    }

    /// Creates a call that may build an index, and is replaced only after an hour.
    static <T> SharedCall<T> ofSetup(String what, Supplier<T> work) {
        return new SharedCall<>(what, work, Duration.ofHours(1));
    }

    private SharedCall(String what, Supplier<T> work, Duration longest) {
        this.longest = longest;
        this.what = what;
        this.work = work;
        this.outages = new OutageLog(what);
    }

    /// Waits for up to two seconds, and hardly at all if the call is known to fail.
    T get(Duration maxAge) {
        return get(maxAge, outages.waitingFor().isPresent() ? PATIENCE_AFTER_FAILURE : PATIENCE);
    }

    /// @param maxAge how long the result or failure of an earlier call stays valid
    /// @param patience counted from the start of the call, which may be another caller's
    /// @throws TransientDataAccessResourceException if the call fails, or takes longer
    T get(Duration maxAge, Duration patience) {
        var attempt = attempt(maxAge);
        try {
            return attempt.result()
                    .get(attempt.startNs() + patience.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new TransientDataAccessResourceException(outages.describe(reasonOf(cause)), cause);
        } catch (TimeoutException _) {
            throw new TransientDataAccessResourceException(waitingFor().orElse(what + " has not answered yet"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TransientDataAccessResourceException("interrupted while waiting for " + what, e);
        }
    }

    /// Begins a call like [#get], and waits for it to end, but ignores the outcome.
    void await(Duration maxAge, Duration patience) {
        try {
            get(maxAge, patience);
        } catch (TransientDataAccessResourceException _) {
            // The call has logged its failure, and health shows it.
        }
    }

    /// Describes the latest failure, or a call that takes long.
    synchronized Optional<String> waitingFor() {
        var isSlow = latest != null
                && !latest.result().isDone()
                && System.nanoTime() - latest.startNs() >= PATIENCE.toNanos();
        return outages.waitingFor()
                .or(() -> Optional.of(outages.describe("no answer yet")).filter(_ -> isSlow));
    }

    synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(latest)
                .map(Attempt::result)
                .filter(CompletableFuture::isCompletedExceptionally)
                .map(CompletableFuture::exceptionNow);
    }

    private synchronized Attempt<T> attempt(Duration maxAge) {
        var nowNs = System.nanoTime();
        if (latest == null
                || (latest.result().isDone()
                        ? nowNs - endedNs >= maxAge.toNanos()
                        : nowNs - latest.startNs() >= longest.toNanos())) {
            var result = new CompletableFuture<T>();
            latest = new Attempt<>(result, nowNs);
            Thread.ofVirtual().inheritInheritableThreadLocals(false).start(() -> complete(result));
        }
        return latest;
    }

    private void complete(CompletableFuture<T> result) {
        Thread.currentThread().setContextClassLoader(application);
        try {
            var value = work.get();
            outages.up();
            endedNs = System.nanoTime();
            result.complete(value);
        } catch (Exception | Error e) { // Kotlin throws checked exceptions undeclared.
            outages.down(reasonOf(e));
            endedNs = System.nanoTime();
            result.completeExceptionally(e);
        }
    }

    private static String reasonOf(Throwable thrown) {
        return thrown instanceof SetupException
                ? String.valueOf(thrown.getMessage())
                : NestedExceptionUtils.getMostSpecificCause(thrown).toString();
    }
}
