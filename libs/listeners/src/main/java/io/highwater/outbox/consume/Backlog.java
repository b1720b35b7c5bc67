package io.highwater.outbox.consume;

import java.time.Duration;

/// Whether more messages are waiting for this service than it takes at a time. What has not arrived then may well have
/// been sent, and asking for it again only makes the backlog longer.
///
/// Thread-safety: any thread.
public final class Backlog {
    /// A full batch that no other follows within this time was the last one.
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
