package io.highwater.outbox.internal.transaction;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A future whose caller holds no connection while it waits, even if it has run a query since it got the future. A
/// caller either blocks, or adds a stage, as Spring MVC does to a future that a controller returns.
public final class ConnectionFreeFuture<V> extends CompletableFuture<V> {
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        ThreadConnections.releaseIdle();
        return new ConnectionFreeFuture<>();
    }

    @Override
    public V join() {
        beforeBlocking();
        return super.join();
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
        beforeBlocking();
        return super.get();
    }

    @Override
    public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        beforeBlocking();
        return super.get(timeout, unit);
    }

    private void beforeBlocking() {
        if (!isDone()) {
            ThreadConnections.releaseAll();
        }
    }
}
