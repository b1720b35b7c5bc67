package io.highwater.order.admission;

import java.util.function.LongSupplier;

/// Estimates the number of open orders as the last count plus the orders that this instance has admitted and the count
/// may have missed. Orders of other instances appear with the next count. Pure: no I/O and no clock.
///
/// Thread-safety: any thread, but only one at a time may recount.
final class OpenOrderLimit {
    private final int max;
    private long counted;
    private long begun;
    private long ended;
    private long endedBeforeCount;

    OpenOrderLimit(int max) {
        this.max = max;
    }

    /// Admits an order if the estimate is below the limit. If it returns true, [#endPlacement] must follow.
    synchronized boolean tryBeginPlacement() {
        if (estimate() >= max) {
            return false;
        }
        begun++;
        return true;
    }

    /// Records that an admitted order was committed or has failed.
    synchronized void endPlacement() {
        ended++;
    }

    /// @param count queries the number of open orders; runs without the lock, so it may be slow
    void recount(LongSupplier count) {
        long endedBefore;
        synchronized (this) {
            endedBefore = ended;
        }
        long open = count.getAsLong();
        synchronized (this) {
            counted = open;
            endedBeforeCount = endedBefore;
        }
    }

    synchronized long counted() {
        return counted;
    }

    /// Returns whether the estimate is so low that ten such instances would stay below the limit.
    synchronized boolean isFarAway() {
        return estimate() < max / 10;
    }

    private long estimate() {
        return counted + begun - endedBeforeCount;
    }
}
