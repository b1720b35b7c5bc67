package io.highwater.relay.engine;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

/// Decides how long rows wait for more. Each batch costs a query and a Kafka transaction, and wakes every consumer.
///
/// A quiet source hardly waits. A busy one pauses for twice as long as its last batch took. That is little while a
/// near cluster has time to spare, and makes the batches larger as it runs out of that.
///
/// Times are nanoseconds of a monotonic clock.
///
/// Thread-safety: none.
final class BatchPacing {

    /// How long the first row waits for the other rows of its transaction, which the reader is still decoding.
    private static final long LINGER_NS = MICROSECONDS.toNanos(200);

    private static final long BETWEEN_BATCHES_NS = MILLISECONDS.toNanos(5);
    private static final long LONGEST_PAUSE_NS = MILLISECONDS.toNanos(50);

    /// A source is busy if its rows came at most this far apart, on average over the last window.
    private static final long BETWEEN_BUSY_ROWS_NS = MILLISECONDS.toNanos(10);

    private static final long WINDOW_NS = MILLISECONDS.toNanos(500);

    private long windowStartNs;
    private long rowsInWindow;
    private boolean isBusy;
    private long beganNs;
    private long sentNs;
    private boolean isSending;

    BatchPacing(long nowNs) {
        windowStartNs = nowNs;
        beganNs = nowNs - BETWEEN_BATCHES_NS;
        sentNs = beganNs;
    }

    void began(int rows, long nowNs) {
        rowsInWindow += rows;
        beganNs = nowNs;
        isSending = true;
    }

    /// Notes that the sender is free. Only the first call after a batch counts.
    void sent(long nowNs) {
        if (isSending) {
            sentNs = nowNs;
            isSending = false;
        }
    }

    /// Returns when the batch is due whose first row is there now.
    long dueNs(long nowNs) {
        if (nowNs - windowStartNs >= WINDOW_NS) {
            isBusy = rowsInWindow * BETWEEN_BUSY_ROWS_NS >= nowNs - windowStartNs;
            windowStartNs = nowNs;
            rowsInWindow = 0;
        }
        var pauseNs = isBusy ? Math.min(2 * (sentNs - beganNs), LONGEST_PAUSE_NS) : 0;
        return nowNs + Math.max(LINGER_NS, Math.max(beganNs + BETWEEN_BATCHES_NS - nowNs, sentNs + pauseNs - nowNs));
    }
}
