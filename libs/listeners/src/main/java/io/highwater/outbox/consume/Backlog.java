package io.highwater.outbox.consume;

import java.time.Duration;

/// Reports whether more messages are waiting for this service than fit into one poll. If so, an expected message may
/// already be in the topic, and requesting it again only lengthens the backlog.
///
/// Thread-safety: any thread.
public final class Backlog {
    /// Time after a full batch at which the backlog counts as empty, unless another batch follows.
    private static final Duration NEXT_BATCH_WITHIN = Duration.ofSeconds(5);

    private final int maxPollRecords;
    private volatile long untilNs = System.nanoTime();

    Backlog(int maxPollRecords) {
        this.maxPollRecords = maxPollRecords;
    }

    public boolean isEmpty() {
        return System.nanoTime() - untilNs >= 0;
    }

    void handled(int recordCount) {
        untilNs = System.nanoTime() + (recordCount < maxPollRecords ? 0 : NEXT_BATCH_WITHIN.toNanos());
    }
}
