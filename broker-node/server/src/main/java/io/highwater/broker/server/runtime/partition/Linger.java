package io.highwater.broker.server.runtime.partition;

import java.util.concurrent.atomic.AtomicInteger;

/// Decides when the next round trip, to a follower or to the disk, pays. A trip costs much the same for one batch as
/// for five. Producers with five requests in flight send the next five as soon as they have their answers, so the trip
/// waits for as many appends as were in flight during the last one.
///
/// It never waits after a lone append, after small appends, or after a pause.
///
/// Thread-safety: [#appended] may be called from any thread, the rest by one owner.
public final class Linger {
    /// After a smaller trip the producers are waiting for single events, and latency counts.
    private static final int MIN_BYTES = 12 * 1024;

    /// In a larger trip, the bytes cost more than the trip.
    private static final int MAX_BYTES = 256 * 1024;

    private static final long MAX_WAIT_MS = 5;
    private static final int WAIT_IN_TRIPS = 3;

    private final AtomicInteger waiting = new AtomicInteger();
    private volatile int awaited;
    private int carried;
    private long departedMs;
    private long untilMs;

    /// Counts an append. Returns whether the next trip has what it waits for.
    public boolean appended() {
        return waiting.incrementAndGet() >= awaited;
    }

    /// A trip begins with all that was appended.
    public void departed(long bytes, long nowMs) {
        int appends = waiting.getAndSet(0);
        carried = bytes >= MIN_BYTES && bytes < MAX_BYTES ? appends : 0;
        departedMs = nowMs;
    }

    public void returned(long nowMs) {
        int inFlight = carried + waiting.get();
        awaited = carried > 0 && inFlight > 1 ? inFlight : 0;
        untilMs = nowMs + Math.min(2 + WAIT_IN_TRIPS * (nowMs - departedMs), MAX_WAIT_MS);
    }

    /// Whether the next trip still waits. If so, the owner must ask again at [#untilMs].
    public boolean holds(long nowMs) {
        if (nowMs >= untilMs) {
            awaited = 0;
        }
        return waiting.get() < awaited;
    }

    public long untilMs() {
        return untilMs;
    }
}
