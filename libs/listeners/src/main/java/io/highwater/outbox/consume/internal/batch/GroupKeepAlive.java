package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.transaction.HandlerTimeout;
import java.time.Duration;
import java.util.HashSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a consumer in its group while a handler takes long. A consumer that does not poll for `max.poll.interval.ms`
/// loses its partitions, and holds up every rebalance until then. Handlers run on the consumer's own thread, so that a
/// quick one wakes no other. While a slow one runs, a watch thread polls in its place, with everything paused.
/// At the [HandlerTimeout] it aborts the handler and stops polling, so one that still hangs loses its partitions.
///
/// Thread-safety: any thread.
final class GroupKeepAlive {
    private static final Logger LOG = LoggerFactory.getLogger(GroupKeepAlive.class);

    /// Short for a group that waits for its members, long for handlers: nearly all are done before.
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /// Each consumer has a thread of its own.
    private static final ThreadLocal<Watch> WATCH = ThreadLocal.withInitial(Watch::new);

    private GroupKeepAlive() {}

    /// Runs `work`, which may use the consumer only under the [#lock]. To be called by the consumer's thread.
    static <T> T keepDuring(Supplier<T> work, Consumer<?, ?> consumer, HandlerTimeout timeout) {
        var watch = WATCH.get();
        watch.lend(new Loan(consumer, Thread.currentThread(), timeout));
        try {
            return work.get();
        } finally {
            watch.takeBack();
        }
    }

    /// What the polls for the current thread's consumer are synchronized on.
    static Object lock() {
        return WATCH.get();
    }

    private record Loan(Consumer<?, ?> consumer, Thread owner, HandlerTimeout timeout) {}

    /// Its lock hands the consumer from one thread to the other. Its thread ends after a period without work.
    private static final class Watch {
        private @Nullable Loan lent;
        private long lastPollNs;
        private boolean watching;

        synchronized void lend(Loan loan) {
            lent = loan;
            lastPollNs = System.nanoTime();
            if (!watching) {
                // Not a virtual thread: handlers that keep all processors busy must not keep it from running.
                Thread.ofPlatform().name("group-membership").daemon().start(this::watch);
                watching = true;
            }
        }

        /// Waits for a poll that is under way.
        synchronized void takeBack() {
            lent = null;
        }

        private void watch() {
            for (var waitNs = PERIOD.toNanos(); waitNs > 0; waitNs = pollIfDue()) {
                LockSupport.parkNanos(waitNs);
            }
        }

        /// Returns the time until the next poll, or 0 when none is needed.
        private synchronized long pollIfDue() {
            var leftNs = PERIOD.toNanos() - (System.nanoTime() - lastPollNs);
            if (leftNs > 0) {
                return leftNs;
            }
            if (lent == null) {
                watching = false;
                return 0;
            }
            try {
                if (!lent.timeout().abortIfOverdue(lent.owner())) {
                    pollNothing(lent.consumer());
                }
            } catch (RuntimeException e) { // last line of defence: the watch goes on
                LOG.atWarn().setCause(e).log("could not poll beside a slow handler");
            }
            lastPollNs = System.nanoTime();
            return PERIOD.toNanos();
        }
    }

    private static void pollNothing(Consumer<?, ?> consumer) {
        var running = new HashSet<>(consumer.assignment());
        running.removeAll(consumer.paused());
        consumer.pause(running);
        try {
            // Only partitions that were assigned by this very call can bring records.
            var records = consumer.poll(Duration.ZERO);
            records.partitions()
                    .forEach(partition -> consumer.seek(
                            partition,
                            new OffsetAndMetadata(
                                    records.records(partition).getFirst().offset())));
        } catch (KafkaException e) { // a shutdown, or something that the container's next poll meets again
            LOG.atDebug()
                    .addKeyValue("error", e.getMessage())
                    .log("a poll beside a handler failed: {}", e.getMessage());
        } finally {
            running.retainAll(consumer.assignment());
            consumer.resume(running);
        }
    }
}
