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

/// Keeps a consumer in its group during a slow handler. A consumer that does not poll for `max.poll.interval.ms` loses
/// its partitions, and blocks every rebalance until then. Handlers run on the consumer's thread, to spare quick ones a
/// thread switch. While a slow one runs, a watchdog thread polls instead, with all partitions paused. At the
/// [HandlerTimeout] it aborts the handler and stops polling, so that a handler that still hangs loses its partitions.
///
/// Thread-safety: any thread.
final class GroupKeepAlive {
    private static final Logger LOG = LoggerFactory.getLogger(GroupKeepAlive.class);

    /// Poll interval of the watchdog. It delays a rebalance little, and nearly all handlers finish sooner.
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /// One watchdog per consumer, as each consumer has its own thread.
    private static final ThreadLocal<Watch> WATCH = ThreadLocal.withInitial(Watch::new);

    private GroupKeepAlive() {}

    /// Runs `work`, which may use the consumer only under the [#lock]. Must be called on the consumer's thread.
    static <T> T keepDuring(Supplier<T> work, Consumer<?, ?> consumer, HandlerTimeout timeout) {
        var watch = WATCH.get();
        watch.lend(new Loan(consumer, Thread.currentThread(), timeout));
        try {
            return work.get();
        } finally {
            watch.takeBack();
        }
    }

    /// Returns the monitor that the watchdog holds while it polls the current thread's consumer.
    static Object lock() {
        return WATCH.get();
    }

    private record Loan(Consumer<?, ?> consumer, Thread owner, HandlerTimeout timeout) {}

    /// The watchdog. Its lock hands the consumer over between threads, and its thread ends after an idle period.
    private static final class Watch {
        private @Nullable Loan lent;
        private long lastPollNs;
        private boolean watching;

        synchronized void lend(Loan loan) {
            lent = loan;
            lastPollNs = System.nanoTime();
            if (!watching) {
                // A platform thread, because handlers that keep all processors busy could starve a virtual one.
                Thread.ofPlatform().name("group-membership").daemon().start(this::watch);
                watching = true;
            }
        }

        /// Returns the consumer to its own thread, after any poll in progress.
        synchronized void takeBack() {
            lent = null;
        }

        private void watch() {
            for (var waitNs = PERIOD.toNanos(); waitNs > 0; waitNs = pollIfDue()) {
                LockSupport.parkNanos(waitNs);
            }
        }

        /// Polls if that is due. Returns the nanoseconds until the next poll, or 0 if none is needed.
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
            } catch (RuntimeException e) { // the watchdog must survive any failure
                LOG.atWarn().setCause(e).log("the keep-alive poll during a slow handler failed");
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
            // Only partitions that this poll has assigned can return records.
            var records = consumer.poll(Duration.ZERO);
            records.partitions()
                    .forEach(partition -> consumer.seek(
                            partition,
                            new OffsetAndMetadata(
                                    records.records(partition).getFirst().offset())));
        } catch (KafkaException e) { // a shutdown, or an error that recurs in the container's next poll
            LOG.atDebug()
                    .addKeyValue("error", e.getMessage())
                    .log("a keep-alive poll during a handler failed: {}", e.getMessage());
        } finally {
            running.retainAll(consumer.assignment());
            consumer.resume(running);
        }
    }
}
