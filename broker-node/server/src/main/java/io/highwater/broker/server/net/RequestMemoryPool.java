package io.highwater.broker.server.net;

import io.highwater.broker.core.limit.Usage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The shared memory pool for large requests. A connection claims a request's whole declared size before it reads on. A
/// request that has started can therefore be read completely, and one that does not fit waits in the socket.
///
/// A client that declares a large size but sends little would block the others. An incomplete request therefore yields
/// to a smaller one, or to any if it is slow: it loses its claim, and its connection is closed.
///
/// Small requests need no claim: they are always served, and their number is limited per connection.
///
/// Thread-safety: any thread. Only requests above [#SMALL_BYTES] acquire the single shared lock.
final class RequestMemoryPool {
    static final int SMALL_BYTES = 64 * 1024;

    /// The minimum time for a request to arrive before its claim can be revoked.
    static final long GRACE_MS = 250;

    private static final long SLOW_BYTES_PER_MS = 1_000;

    private final long limit;
    private final Set<Claim> unfinished = new LinkedHashSet<>();
    private final Usage usage;
    private long used;

    /// @param limit the pool size in bytes
    RequestMemoryPool(long limit, Usage usage) {
        this.usage = usage;
        this.limit = limit;
    }

    /// Reserves memory for a request. Returns empty if there is not enough; the caller retries later.
    ///
    /// @param bytes the request's declared size
    /// @param cutOff closes the connection if the claim is revoked; called on any thread, at most once
    /// @throws FrameViolationException if the request is larger than the whole pool
    synchronized Optional<Claim> claim(int bytes, long nowMs, Runnable cutOff) throws FrameViolationException {
        if (bytes > limit) {
            throw new FrameViolationException(
                    "a request of %s bytes exceeds the memory for requests, queued.max.request.bytes = %s"
                            .formatted(bytes, limit));
        }
        if (used + bytes > limit) {
            makeRoom(bytes, nowMs);
        }
        if (used + bytes > limit) {
            return Optional.empty();
        }
        used += bytes;
        usage.changed(bytes);
        var claim = new Claim(bytes, nowMs, cutOff);
        unfinished.add(claim);
        return Optional.of(claim);
    }

    /// Revokes claims, those with the most missing bytes first, but only if that frees enough memory.
    private void makeRoom(int bytes, long nowMs) {
        long missing = used + bytes - limit;
        var leaving = new ArrayList<Claim>();
        for (Claim claim : bySlowness()) {
            if (missing > 0 && claim.givesWayTo(bytes, nowMs)) {
                leaving.add(claim);
                missing -= claim.bytes;
            }
        }
        if (missing <= 0) {
            leaving.forEach(Claim::takeBack);
        }
    }

    private List<Claim> bySlowness() {
        return unfinished.stream()
                .sorted(Comparator.comparingInt(Claim::missing).reversed())
                .toList();
    }

    /// Returns the bytes that are currently claimed.
    synchronized long used() {
        return used;
    }

    /// The memory reserved for one request.
    final class Claim {
        private final int bytes;
        private final long sinceMs;
        private final Runnable cutOff;
        private volatile int received;
        private boolean released;

        private Claim(int bytes, long sinceMs, Runnable cutOff) {
            this.bytes = bytes;
            this.sinceMs = sinceMs;
            this.cutOff = cutOff;
        }

        /// Records how many bytes of the request have arrived.
        void received(int bytes) {
            received = bytes;
        }

        /// Marks the request as fully read. Its claim can no longer be revoked.
        void finish() {
            synchronized (RequestMemoryPool.this) {
                unfinished.remove(this);
            }
        }

        /// Returns the memory to the pool. Idempotent.
        void release() {
            synchronized (RequestMemoryPool.this) {
                if (!released) {
                    released = true;
                    used -= bytes;
                    usage.changed(-bytes);
                    unfinished.remove(this);
                }
            }
        }

        private int missing() {
            return bytes - received;
        }

        private boolean givesWayTo(int other, long nowMs) {
            long elapsedMs = nowMs - sinceMs;
            return elapsedMs >= GRACE_MS && (bytes > other || received < elapsedMs * SLOW_BYTES_PER_MS);
        }

        private void takeBack() {
            usage.refused("any");
            release();
            cutOff.run();
        }
    }
}
