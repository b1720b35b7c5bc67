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
/// worker that has finished dispatches the next key itself, because the consumer's thread may be blocked in a poll.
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

    /// Enforces the handler timeout. The consumer's thread cannot, because it may be waiting for the broker.
    private final ScheduledExecutorService watch;

    private final Set<Thread> busyThreads = ConcurrentHashMap.newKeySet();
    private volatile Set<TopicPartition> partitions = Set.of();
    private volatile @Nullable Error error;

    @SuppressWarnings("FutureReturnValueIgnored") // The periodic task shuts its own executor down.
    KeyExecutor(ConcurrentConsumer consumer, RetryQueue queue, KeyHandler handler, String group) {
        this.consumer = consumer;
        this.queue = queue;
        this.handler = handler;
        // Platform threads: on Java 21, a handler that waits inside a monitor would block other virtual threads.
        var threads = Thread.ofPlatform().daemon().name(group + "-key-", 1).factory();
        var size = handler.concurrentKeys();
        this.pool = new ThreadPoolExecutor(size, size, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), threads);
        this.pool.allowCoreThreadTimeOut(true);
        this.watch = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name(group + "-handler-timeout").factory());
        this.watch.scheduleWithFixedDelay(this::watch, 0, WATCH_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Starts the due keys of these partitions, and cancels the keys of all other partitions.
    synchronized void runOnly(Set<TopicPartition> wanted) {
        partitions = Set.copyOf(wanted);
        dispatch();
    }

    /// Cancels these partitions: their running keys call no further handler, and no other key is started.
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

    /// Whether any key is running. Synchronized, so that it stays true between two runs of one key.
    synchronized boolean isBusy() {
        return queue.runningCount() > 0;
    }

    /// Aborts overdue handlers, and returns whether any other handler is still running.
    boolean mayFinish() {
        return abortOverdue() < queue.runningCount();
    }

    private long abortOverdue() {
        return busyThreads.stream().filter(handler::abortIfOverdue).count();
    }

    private void watch() {
        try {
            abortOverdue();
        } catch (RuntimeException e) { // An exception would cancel the periodic task.
            LOG.warn("could not abort a handler", e);
        }
        if (pool.isTerminated()) {
            watch.shutdown();
        }
    }

    /// Rethrows a worker's `Error`, which then stops the container, as one on the consumer's thread does.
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
            } catch (OutOfMemoryError e) { // The operating system cannot create another thread.
                queue.endKey(RecordKey.of(records.getFirst()));
                fail(e);
            }
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // The queue returns the consumer's own byte array records.
    private void run(List<ConsumerRecord<?, ?>> records) {
        var first = records.getFirst();
        var key = RecordKey.of(first);
        busyThreads.add(Thread.currentThread());
        try {
            handler.handle((List) records, consumer, () -> isCancelled(key, records.getLast()));
        } catch (RuntimeException e) { // Only the error handler's exceptions arrive here, not those of handlers.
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
