package io.highwater.broker.server.runtime.partition;

import java.util.concurrent.atomic.AtomicLong;

/// Decides when the next round trip, to a follower or to the disk, pays. A trip costs much the same for one batch as
/// for five. Producers with five requests in flight send the next five as soon as they have their answers, so the trip
/// waits for as many appends as were in flight during the last ones.
///
/// Requests differ in their number of batches, and to wait for one too many stalls the producers until the time is up.
/// So it waits for the fewest of the last trips. It never waits after a lone append or after a pause, and never for a
/// small append.
///
/// Thread-safety: [#appended] may be called from any thread, the rest by one owner.
public final class Linger {
    /// After a smaller trip the producers are waiting for single events, and latency counts.
    private static final int MIN_BYTES = 12 * 1024;

    /// A producer that is held up by its requests in flight fills its batches. A smaller one comes at its own pace,
    /// and to wait for it would slow down the others.
    private static final int MIN_APPEND_BYTES = 4 * 1024;

    /// In a larger trip, the bytes cost more than the trip.
    private static final int MAX_BYTES = 256 * 1024;

    static final long MAX_WAIT_MS = 5;
    private static final int WAIT_IN_TRIPS = 3;
    private static final int REMEMBERED_TRIPS = 8;

    private final AtomicLong appended = new AtomicLong();
    /// Of each of the last trips; 0 before there were so many.
    private final long[] inFlight = new long[REMEMBERED_TRIPS];

    private int oldest;
    private long departed;
    /// What [#appended] has to reach.
    private volatile long awaited;

    private long untilMs;

    /// Appends on their way.
    ///
    /// @param earlier how many appends left before them
    public record Trip(long earlier, long bytes, long departedMs) {}

    /// Whether an append of this size is one of those that are counted and waited for.
    static boolean counts(int bytes) {
        return bytes >= MIN_APPEND_BYTES;
    }

    /// Notes an append. Returns whether the next trip has what it waits for.
    public boolean appended(int bytes) {
        return (counts(bytes) ? appended.incrementAndGet() : appended.get()) >= awaited;
    }

    /// A trip begins with all that was appended.
    public Trip departed(long bytes, long nowMs) {
        return departed(appended.get() - departed, bytes, nowMs);
    }

    /// A trip begins with some of the appends. Trips may overlap.
    public Trip departed(long appends, long bytes, long nowMs) {
        var trip = new Trip(departed, bytes, nowMs);
        departed += appends;
        awaited = 0;
        return trip;
    }

    public void returned(Trip trip, long nowMs) {
        long fewest = remember(appended.get() - trip.earlier());
        awaited = trip.bytes() >= MIN_BYTES && trip.bytes() < MAX_BYTES && fewest > 1 ? departed + fewest : 0;
        untilMs = nowMs + Math.min(2 + WAIT_IN_TRIPS * (nowMs - trip.departedMs()), MAX_WAIT_MS);
    }

    /// Returns the fewest that are remembered.
    private long remember(long appends) {
        inFlight[oldest] = appends;
        oldest = (oldest + 1) % REMEMBERED_TRIPS;
        long fewest = appends;
        for (long earlier : inFlight) {
            fewest = Math.min(fewest, earlier);
        }
        return fewest;
    }

    /// Whether the next trip still waits. If so, the owner must ask again at [#untilMs].
    public boolean holds(long nowMs) {
        if (nowMs >= untilMs) {
            awaited = 0;
        }
        return appended.get() < awaited;
    }

    public long untilMs() {
        return untilMs;
    }
}
