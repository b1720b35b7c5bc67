package io.highwater.outbox.consume.internal.retry;

import io.highwater.outbox.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A consumer whose keys are handled at once. Every record waits in the [RetryQueue] until a worker of the
/// [KeyExecutor] has finished it. The container only acknowledges the records, and the queue keeps each commit before
/// the first unfinished one.
///
/// Thread-safety: the container's thread polls. Handlers may call it too, and wait for that poll.
public final class ConcurrentConsumer extends RetryingConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(ConcurrentConsumer.class);

    /// Workers cannot end a poll when the buffer has room again, a retry is due, or a handler wants the consumer.
    private static final Duration BUSY_POLL = Duration.ofMillis(50);

    /// For so long, running handlers may keep their group waiting. The next owner then waits for their inbox rows.
    private static final Duration WAIT_FOR_HANDLERS = Duration.ofSeconds(1);

    private static final Duration LAST_COMMIT_TIMEOUT = Duration.ofSeconds(2);

    /// Fair, or the container's thread would take it again after each poll.
    private final Lock lock = new ReentrantLock(true);

    private final RetryQueue queue;
    private final KeyExecutor workers;

    ConcurrentConsumer(
            Consumer<byte[], byte[]> consumer, RetryQueue queue, Runnable onClose, KeyHandler handler, String group) {
        super(consumer, queue, onClose);
        this.queue = queue;
        this.workers = new KeyExecutor(this, queue, handler, group);
    }

    /// Whether a key is running.
    public boolean isBusy() {
        return workers.isBusy();
    }

    /// Starts no further handler, even if the container is started again before this consumer is closed.
    public void stopWorkers() {
        workers.shutdown();
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        workers.rethrowError();
        return call(() -> {
            var wanted = unpaused();
            workers.runOnly(wanted);
            var isIdle = queue.size() == 0 && !isBusy();
            var fetched = fetchAndEnqueue(wanted, isIdle || timeout.compareTo(BUSY_POLL) < 0 ? timeout : BUSY_POLL);
            workers.runOnly(unpaused());
            return fetched;
        });
    }

    private ConsumerRecords<byte[], byte[]> fetchAndEnqueue(Set<TopicPartition> wanted, Duration timeout) {
        var fetched = pollUnlessFull(wanted, timeout);
        fetched.partitions().forEach(partition -> queue.enqueue(partition, fetched.records(partition)));
        return fetched;
    }

    /// The container calls itself paused before its next poll.
    @Override
    public void pause(Collection<TopicPartition> partitions) {
        super.pause(partitions);
        workers.cancel(partitions);
    }

    /// The container names only partitions that it has just read, but workers also advance the others.
    @Override
    protected Map<TopicPartition, OffsetAndMetadata> toCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var all = new HashMap<>(offsets);
        delegate.assignment().stream()
                .filter(queue::isReordered)
                .forEach(partition -> all.putIfAbsent(partition, new OffsetAndMetadata(0)));
        return super.toCommit(all);
    }

    @Override
    protected void beforeRevocation(Collection<TopicPartition> revoked) {
        workers.cancel(revoked);
        awaitIdle(Set.copyOf(revoked));
        commitFinished();
    }

    @Override
    public void unsubscribe() {
        stopWorkers();
        drain();
        commitFinished(); // Assigned partitions are not revoked.
        super.unsubscribe();
    }

    /// After a fatal error the container does not unsubscribe, and its successor must not wait for a slow key.
    @Override
    protected void beforeClose() {
        stopWorkers();
        try {
            if (isBusy()) {
                super.unsubscribe();
            }
        } catch (KafkaException e) {
            LOG.debug("could not leave the group before the last handlers have ended", e);
        }
        drain();
        super.beforeClose();
    }

    /// Waits for all handlers that do not hang, and stays in the group meanwhile.
    private void drain() {
        while (workers.mayFinish() && awaitIdle(queue.runningPartitions())) {
            try {
                if (isBusy()) {
                    call(() -> fetchAndEnqueue(unpaused(), Duration.ZERO));
                }
            } catch (KafkaException | IllegalStateException e) { // a wakeup, or it has left its group
                LOG.debug("a poll beside the last handlers failed", e);
            }
        }
    }

    /// Returns false after an interrupt.
    private boolean awaitIdle(Set<TopicPartition> partitions) {
        try {
            workers.awaitIdle(partitions, WAIT_FOR_HANDLERS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// The container has acknowledged these records before they were finished, and sees nothing left to commit.
    private void commitFinished() {
        try {
            retryOnWakeup(() -> commitSync(Map.of(), LAST_COMMIT_TIMEOUT));
        } catch (KafkaException e) {
            LOG.debug("could not commit the last offsets, so their records will be read again: {}", LogText.of(e));
        }
    }

    @Override
    protected <T> T call(Supplier<T> forwarded) {
        lock.lock();
        try {
            return forwarded.get();
        } finally {
            lock.unlock();
        }
    }

    /// Must not wait for the poll that it ends.
    @Override
    public void wakeup() {
        delegate.wakeup();
    }

    /// The client allows it during a poll.
    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return delegate.metrics();
    }
}
