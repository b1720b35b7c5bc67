package io.highwater.outbox;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.transaction.ConnectionFreeFuture;
import io.highwater.outbox.internal.transaction.ThreadConnections;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.context.SmartLifecycle;

/// Completes futures when the database has their results. One thread asks for all of them with one query, and only
/// while any is waiting. `LISTEN` would not work behind a pooler, and `NOTIFY` makes all commits take turns.
///
/// Thread-safety: any thread.
public final class Waiters<K, V> implements SmartLifecycle {
    private static final Duration PAUSE = Duration.ofMillis(25);

    /// How long a timeout waits for the query that is under way, so that even a timeout of zero gets one look.
    private static final Duration LAST_LOOK = Duration.ofSeconds(1);

    private final String name;
    private final Function<Set<K>, Map<K, V>> results;
    private final Set<Waiter<K, V>> waiters = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isPolling = new AtomicBoolean();
    private volatile boolean isStopped;

    private record Waiter<K, V>(K key, CompletableFuture<V> result, Executor scope, long startNs, long timeoutNs) {}

    /// @param name the name of the thread
    /// @param results returns the results that exist for these keys
    public Waiters(String name, Function<Set<K>, Map<K, V>> results) {
        this.name = name;
        this.results = results;
    }

    /// Returns a future that completes on a virtual thread. It fails with a [TimeoutException] after the timeout, or
    /// when the application stops. It outlasts an outage of the database.
    ///
    /// The connection that open-in-view keeps for the caller's request goes back to the pool.
    ///
    /// @throws IllegalStateException if the caller must hold a connection, as in a transaction
    public CompletableFuture<V> await(K key, Duration timeout) {
        return await(key, timeout, Runnable::run);
    }

    /// Waits like [#await(Object, Duration)].
    ///
    /// @param scope runs the completion, and with it the caller's stages, on the thread that calls it
    @SuppressWarnings("FutureReturnValueIgnored") // The caller gets the failures of the future itself.
    public CompletableFuture<V> await(K key, Duration timeout, Executor scope) {
        ThreadConnections.releaseAll();
        var waiter = new Waiter<>(
                key, new ConnectionFreeFuture<V>(), scope, System.nanoTime(), NANOSECONDS.convert(timeout));
        waiters.add(waiter);
        // A timer of its own, because the caller's stages must not run on the JVM's only timer thread.
        var timer = new CompletableFuture<Boolean>();
        timer.completeOnTimeout(
                        true, Math.max(waiter.timeoutNs(), waiter.timeoutNs() + LAST_LOOK.toNanos()), NANOSECONDS)
                .thenRun(() -> fail(waiter, new TimeoutException("the database has not answered in time")));
        waiter.result().whenComplete((_, _) -> {
            timer.cancel(false);
            waiters.remove(waiter);
        });
        if (isStopped) {
            timeOutAll();
        } else if (isPolling.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name(name).start(this::pollWhileNeeded);
        }
        return waiter.result();
    }

    private void pollWhileNeeded() {
        do {
            while (!waiters.isEmpty()) {
                poll(List.copyOf(waiters));
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            isPolling.set(false);
        } while (!waiters.isEmpty() && isPolling.compareAndSet(false, true)); // One may have come in between.
    }

    private void poll(List<Waiter<K, V>> waiting) {
        var nowNs = System.nanoTime();
        try {
            var found = results.apply(waiting.stream().map(Waiter::key).collect(Collectors.toSet()));
            for (var waiter : waiting) {
                var value = found.get(waiter.key());
                if (value != null) {
                    end(waiter, () -> waiter.result().complete(value));
                } else if (nowNs - waiter.startNs() >= waiter.timeoutNs()) {
                    fail(waiter, new TimeoutException("the wait for %s has timed out".formatted(waiter.key())));
                }
            }
        } catch (RuntimeException | Error e) {
            if (Failure.of(e) != Failure.INFRASTRUCTURE) {
                waiting.forEach(waiter -> fail(waiter, e));
            }
        }
    }

    private void fail(Waiter<K, V> waiter, Throwable cause) {
        end(waiter, () -> waiter.result().completeExceptionally(cause));
    }

    /// Completes on another thread, because the caller's stages run there, and may block.
    private void end(Waiter<K, V> waiter, Runnable completion) {
        waiters.remove(waiter);
        Thread.startVirtualThread(() -> {
            try {
                waiter.scope().execute(completion);
            } catch (RuntimeException e) {
                waiter.result().completeExceptionally(e);
            }
        });
    }

    private void timeOutAll() {
        waiters.forEach(waiter -> fail(waiter, new TimeoutException("the application is stopping")));
    }

    @Override
    public void start() {
        isStopped = false;
    }

    /// Ends all waits. This precedes the web server's graceful shutdown, which would wait for their requests.
    @Override
    public void stop() {
        isStopped = true;
        timeOutAll();
    }

    @Override
    public boolean isRunning() {
        return !isStopped;
    }
}
