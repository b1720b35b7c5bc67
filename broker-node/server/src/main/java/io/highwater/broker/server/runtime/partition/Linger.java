package io.highwater.broker.server.runtime.partition;

import java.util.concurrent.atomic.AtomicLong;

/// Delays the next round trip, to a follower or to the disk, so that it carries more appends. A trip costs about the
/// same for one batch as for five. A producer with five requests in flight sends the next five as soon as it has the
/// responses, so a trip waits for as many appends as were in flight during recent trips.
///
/// Requests differ in their number of batches, and waiting for one too many stalls producers until the timeout, so the
/// target is the minimum of the recent trips. There is no wait after a single append or an idle period, and none for
/// small appends.
///
/// Thread-safety: [#appended] may be called from any thread, the rest by one owner.
public final class Linger {
    /// No wait follows a smaller trip: its producers send single events, for which latency matters.
    private static final int MIN_BYTES = 12 * 1024;

    /// Smaller appends are not counted. A producer at its in-flight limit fills its batches; one with small batches
    /// sends at its own pace, and waiting for it would slow down the others.
    private static final int MIN_APPEND_BYTES = 4 * 1024;

    /// No wait follows a trip of this size or more: its bytes cost more than its fixed overhead.
    private static final int MAX_BYTES = 256 * 1024;

    static final long MAX_WAIT_MS = 5;
    private static final int WAIT_IN_TRIPS = 3;
    private static final int REMEMBERED_TRIPS = 8;

    private final AtomicLong appended = new AtomicLong();
    /// The number of appends in flight during each recent trip; 0 for unused slots.
    private final long[] inFlight = new long[REMEMBERED_TRIPS];

    private int oldest;
    private long departed;
    /// The value that [#appended] must reach before the next trip starts.
    private volatile long awaited;

    private long untilMs;

    /// A round trip in progress.
    ///
    /// @param earlier the number of appends in all earlier trips
    public record Trip(long earlier, long bytes, long departedMs) {}

    /// Whether an append of this size is counted and waited for.
    static boolean counts(int bytes) {
        return bytes >= MIN_APPEND_BYTES;
    }

    /// Counts an append, and returns whether the next trip has all the appends that it waits for.
    public boolean appended(int bytes) {
        return (counts(bytes) ? appended.incrementAndGet() : appended.get()) >= awaited;
    }

    /// Starts a trip with all pending appends.
    public Trip departed(long bytes, long nowMs) {
        return departed(appended.get() - departed, bytes, nowMs);
    }

    /// Starts a trip with some of the pending appends. Trips may overlap.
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

    /// Records a trip's number of in-flight appends, and returns the minimum of the recent trips.
    private long remember(long appends) {
        inFlight[oldest] = appends;
        oldest = (oldest + 1) % REMEMBERED_TRIPS;
        long fewest = appends;
        for (long earlier : inFlight) {
            fewest = Math.min(fewest, earlier);
        }
        return fewest;
    }

    /// Whether the next trip must still wait. If so, the owner must check again at [#untilMs].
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
