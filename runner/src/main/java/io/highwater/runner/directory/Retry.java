package io.highwater.runner.directory;

import io.highwater.runner.PlatformException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// Retries a request while its service is down or temporarily unavailable. Uses exponential back-off, because hundreds
/// of simultaneous retries would overload a service that has just restarted.
///
/// Thread-safe.
public final class Retry {
    private static final long FIRST_PAUSE_MS = 500;
    private static final long LONGEST_PAUSE_MS = 4_000;

    private final Duration timeout;
    private final AtomicInteger unanswered = new AtomicInteger();

    /// @param timeout how long each request is retried
    public Retry(Duration timeout) {
        this.timeout = timeout;
    }

    public interface Request<T> {
        /// Sends the idempotent request. Throws a [PlatformException] if the service is unavailable.
        T ask() throws InterruptedException;
    }

    /// @throws PlatformException the last failure, once the timeout has elapsed
    public <T> T ask(Request<T> request) throws InterruptedException {
        long begin = System.nanoTime();
        long pauseMs = FIRST_PAUSE_MS;
        while (true) {
            try {
                return request.ask();
            } catch (PlatformException e) {
                if (System.nanoTime() - begin > timeout.toNanos()) {
                    throw e;
                }
                unanswered.incrementAndGet();
                Thread.sleep(ThreadLocalRandom.current().nextLong(pauseMs / 2, pauseMs + 1));
                pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
            }
        }
    }

    /// Returns the number of failed attempts that were retried.
    public int unanswered() {
        return unanswered.get();
    }
}
