package io.highwater.outbox.consume.internal.retry;

import io.highwater.outbox.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The worker threads of a [ConcurrentConsumer]. Each takes the key that has waited longest from the [RetryQueue]. A
/// worker that is done starts the next key itself, because the consumer's thread may be waiting in a poll.
///
/// Thread-safety: any thread.
final class KeyExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(KeyExecutor.class);
    private static final Duration AFTER_UNEXPECTED_FAILURE = Duration.ofSeconds(1);
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(1);

    private final ConcurrentConsumer consumer;
    private final RetryQueue queue;
    private final KeyHandler handler;
    private final ThreadPoolExecutor pool;

    /// Applies the time limit of handlers. The consumer's thread cannot, because it may wait for the broker.
    private final ScheduledExecutorService watch;

    private final Set<Thread> busyThreads = ConcurrentHashMap.newKeySet();
    private volatile Set<TopicPartition> partitions = Set.of();
    private volatile @Nullable Error error;

    @SuppressWarnings("FutureReturnValueIgnored") // The watch ends itself.
    KeyExecutor(ConcurrentConsumer consumer, RetryQueue queue, KeyHandler handler, String group) {
        this.consumer = consumer;
        this.queue = queue;
        this.handler = handler;
        // On Java 21, virtual threads would block each other while a handler waits inside of a monitor.
        var threads = Thread.ofPlatform().daemon().name(group + "-key-", 1).factory();
        var size = handler.concurrentKeys();
        this.pool = new ThreadPoolExecutor(size, size, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), threads);
        this.pool.allowCoreThreadTimeOut(true);
        this.watch = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name(group + "-handler-timeout").factory());
        this.watch.scheduleWithFixedDelay(this::watch, 0, WATCH_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Starts the keys of these partitions that are due, and cancels those of all others.
    synchronized void runOnly(Set<TopicPartition> wanted) {
        partitions = Set.copyOf(wanted);
        dispatch();
    }

    /// Running keys of these partitions call no further handler, and no other is started.
    synchronized void cancel(Collection<TopicPartition> unwanted) {
        var kept = new HashSet<>(partitions);
        kept.removeAll(unwanted);
        partitions = kept;
    }

    /// Waits until no key of these partitions is running, or for the timeout.
    synchronized void awaitIdle(Set<TopicPartition> among, Duration timeout) throws InterruptedException {
        var endNs = System.nanoTime() + timeout.toNanos();
        while (!Collections.disjoint(queue.runningPartitions(), among) && endNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
        }
    }

    /// Also between two turns of one key.
    synchronized boolean isBusy() {
        return queue.runningCount() > 0;
    }

    /// Whether a handler runs that is not past its time limit.
    boolean mayFinish() {
        return abortOverdue() < queue.runningCount();
    }

    private long abortOverdue() {
        return busyThreads.stream().filter(handler::abortIfOverdue).count();
    }

    private void watch() {
        try {
            abortOverdue();
        } catch (RuntimeException e) { // It would cancel all further runs.
            LOG.warn("could not abort a handler", e);
        }
        if (pool.isTerminated()) {
            watch.shutdown();
        }
    }

    /// An `Error` of a handler stops the container, as it does on the consumer's own thread.
    void rethrowError() {
        var thrown = error;
        if (thrown != null) {
            throw thrown;
        }
    }

    synchronized void shutdown() {
        partitions = Set.of();
        pool.shutdown();
    }

    private synchronized void dispatch() {
        while (error == null
                && !pool.isShutdown()
                && !handler.isStopping()
                && queue.runningCount() < handler.concurrentKeys()) {
            var records = queue.startKey(partitions);
            if (records.isEmpty()) {
                return;
            }
            try {
                pool.execute(() -> run(records));
            } catch (OutOfMemoryError e) { // The system allows no further thread.
                queue.endKey(RecordKey.of(records.getFirst()));
                fail(e);
            }
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // The queue gives back what the consumer has fetched.
    private void run(List<ConsumerRecord<?, ?>> records) {
        var first = records.getFirst();
        var key = RecordKey.of(first);
        busyThreads.add(Thread.currentThread());
        try {
            handler.handle((List) records, consumer, () -> isCancelled(key, records.getLast()));
        } catch (RuntimeException e) { // The failures of handlers do not get here, but those of the error handler do.
            LOG.error("could not handle a key of {}, and will try again", key.partition(), e);
            queue.postponeKey(key, AFTER_UNEXPECTED_FAILURE.toMillis());
        } catch (Error e) {
            fail(e);
        } finally {
            busyThreads.remove(Thread.currentThread());
            end(key);
        }
    }

    private void fail(Error thrown) {
        LOG.error("a worker has failed, and its listener stops: {}", LogText.of(thrown));
        error = thrown;
    }

    private boolean isCancelled(RecordKey key, ConsumerRecord<?, ?> last) {
        return handler.isStopping() || !partitions.contains(key.partition()) || !queue.contains(last);
    }

    private synchronized void end(RecordKey key) {
        queue.endKey(key);
        notifyAll();
        dispatch();
    }
}
