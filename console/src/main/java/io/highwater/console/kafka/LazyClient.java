package io.highwater.console.kafka;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds a client that is opened on first use and closed after an idle minute.
///
/// Thread-safety: any thread. Several threads may use the client concurrently if the client allows it.
final class LazyClient<C> {
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES, Thread::startVirtualThread);

    private final Supplier<C> open;
    private final Consumer<C> close;
    private @Nullable C client;
    private int users;
    private boolean wasUsed;

    LazyClient(Supplier<C> open, Consumer<C> close) {
        this.open = open;
        this.close = close;
    }

    /// Returns the client, opening it if necessary. The caller must then call [#release].
    synchronized C acquire() {
        if (client == null) {
            C opened = open.get();
            client = opened;
            LATER.execute(() -> closeIfIdle(opened));
        }
        users++;
        return client;
    }

    synchronized void release() {
        users--;
        wasUsed = true;
    }

    /// Closes the client asynchronously. The next use opens a new one.
    synchronized void discard() {
        C old = client;
        client = null;
        if (old != null) {
            Thread.startVirtualThread(() -> close.accept(old));
        }
    }

    private synchronized void closeIfIdle(C watched) {
        if (!watched.equals(client)) {
            return;
        }
        if (users > 0 || wasUsed) {
            wasUsed = false;
            LATER.execute(() -> closeIfIdle(watched));
        } else {
            discard();
        }
    }
}
