package io.highwater.console.kafka;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A client that is opened by its first use, and closed after a minute without one.
///
/// Thread-safety: any thread may use it, several at a time if the client allows that.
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

    /// To be followed by [#release].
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

    /// The next use gets a new client.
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
