package io.highwater.broker.server.store;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// One SDK call with an idle timeout: it may run as long as data flows. The SDK's timeouts cover a whole call, so they
/// are too short for a segment on a slow network or too long for a hanging store. Sockets have no write timeout.
///
/// The call runs on a virtual thread, so that an interrupt closes its socket. An interrupt would also close a file in
/// use, so the call accesses files only through [#guard], under the lock that [#cancel] acquires.
///
/// Thread-safety: any thread.
final class Transfer {
    static final int PIECE_BYTES = 64 * 1024;

    private static final ScopedValue<Transfer> CURRENT = ScopedValue.newInstance();

    private volatile long movedNs = System.nanoTime();
    private volatile boolean hasTraffic;
    private @Nullable Future<?> running;

    /// The failure that ended the call from outside the SDK.
    private @Nullable RuntimeException failure;

    /// Runs the call; use only once. No file is accessed after it returns, and file errors are thrown unwrapped.
    ///
    /// @throws TimeoutException if no byte was transferred for `idleLimit`
    /// @throws ExecutionException if the call failed
    /// @throws StoreException after [#cancel]
    <T> T run(Callable<T> call, Duration idleLimit) throws TimeoutException, ExecutionException {
        Future<T> result = start(call);
        try {
            while (true) {
                long lastNs = movedNs;
                try {
                    return result.get(lastNs + idleLimit.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (movedNs == lastNs) {
                        throw e;
                    }
                }
            }
        } catch (CancellationException _) {
            throw cancel();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw cancel();
        } finally {
            cancel();
        }
    }

    private synchronized <T> Future<T> start(Callable<T> call) {
        requireNoFailure();
        var task = new FutureTask<>(() -> ScopedValue.where(CURRENT, this).call(call::call));
        running = task;
        Thread.ofVirtual().name("s3").start(task);
        return task;
    }

    /// Returns the current transfer. Valid only on the call's thread.
    static Transfer current() {
        return CURRENT.get();
    }

    /// Resets the idle timeout when a request starts or a part of its response arrives.
    void reportTraffic() {
        hasTraffic = true;
        movedNs = System.nanoTime();
    }

    /// Whether a request has started. False while the call waits for credentials.
    boolean hasTraffic() {
        return hasTraffic;
    }

    /// Cancels the call, and returns the exception that ended it.
    RuntimeException cancel() {
        return fail(new StoreException("the node stops"));
    }

    private synchronized RuntimeException fail(RuntimeException cause) {
        failure = Objects.requireNonNullElse(failure, cause);
        if (running != null) {
            running.cancel(true);
        }
        return failure;
    }

    private void requireNoFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    ObjectStore.Sink guard(ObjectStore.Sink sink) {
        return (piece, position) -> move(() -> {
            sink.write(piece, position);
            return piece.length;
        });
    }

    InputStream guard(InputStream content) {
        var guarded = new FilterInputStream(content) {
            @Override
            public int read(byte[] target, int offset, int length) {
                return move(() -> {
                    try {
                        return in.read(target, offset, length);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
        };
        return new BufferedInputStream(guarded, PIECE_BYTES);
    }

    @SuppressWarnings("ThreadPriorityCheck") // virtual threads have no time slices
    private int move(IntSupplier fileAccess) {
        // Hashing a segment never blocks, so it would starve other calls of the few carrier threads.
        Thread.yield();
        synchronized (this) {
            requireNoFailure();
            try {
                return fileAccess.getAsInt();
            } catch (RuntimeException e) {
                throw fail(e);
            } finally {
                movedNs = System.nanoTime();
            }
        }
    }
}
