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

/// A consumer whose keys are handled concurrently. Every record stays in the [RetryQueue] until a worker of the
/// [KeyExecutor] has finished it. The container only acknowledges the records, and the queue limits each commit to the
/// first unfinished offset.
///
/// Thread-safety: the container's thread polls. Handlers may also call the consumer, and then wait for that poll.
public final class ConcurrentConsumer extends RetryingConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(ConcurrentConsumer.class);

    /// Short poll timeout, as workers cannot end a poll for free buffer space, a due retry or a handler's call.
    private static final Duration BUSY_POLL = Duration.ofMillis(50);

    /// How long running handlers may delay a rebalance. The next owner then waits for their inbox rows.
    private static final Duration WAIT_FOR_HANDLERS = Duration.ofSeconds(1);

    private static final Duration LAST_COMMIT_TIMEOUT = Duration.ofSeconds(2);

    /// The lock is fair, or the container's thread would reacquire it after each poll.
    private final Lock lock = new ReentrantLock(true);

    private final RetryQueue queue;
    private final KeyExecutor workers;

    ConcurrentConsumer(
            Consumer<byte[], byte[]> consumer, RetryQueue queue, Runnable onClose, KeyHandler handler, String group) {
        super(consumer, queue, onClose);
        this.queue = queue;
        this.workers = new KeyExecutor(this, queue, handler, group);
    }

    /// Whether a worker is handling any key.
    public boolean isBusy() {
        return workers.isBusy();
    }

    /// Prevents further handler calls, even if the container is restarted before this consumer is closed.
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

    /// Also cancels the partitions' running keys, because the container reports the pause before its next poll.
    @Override
    public void pause(Collection<TopicPartition> partitions) {
        super.pause(partitions);
        workers.cancel(partitions);
    }

    /// Adds the other partitions that workers advance, as the container commits only those that it has just read.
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
        commitFinished(); // Manually assigned partitions get no revocation callback.
        super.unsubscribe();
    }

    /// Leaves the group first, so that no slow key delays a successor. After a fatal error the container does not.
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

    /// Waits for all handlers that have not timed out, and keeps polling to stay in the group.
    private void drain() {
        while (workers.mayFinish() && awaitIdle(queue.runningPartitions())) {
            try {
                if (isBusy()) {
                    call(() -> fetchAndEnqueue(unpaused(), Duration.ZERO));
                }
            } catch (KafkaException | IllegalStateException e) { // a wakeup, or the consumer has left its group
                LOG.debug("a keep-alive poll failed while waiting for the last handlers", e);
            }
        }
    }

    /// Waits briefly for the running keys of these partitions. Returns false if interrupted.
    private boolean awaitIdle(Set<TopicPartition> partitions) {
        try {
            workers.awaitIdle(partitions, WAIT_FOR_HANDLERS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Commits the finished offsets. The container will not, as it acknowledged the records before they finished.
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

    /// Bypasses the lock, which is held by the poll that the wakeup must end.
    @Override
    public void wakeup() {
        delegate.wakeup();
    }

    /// Bypasses the lock, because Kafka's client allows this call during a poll.
    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return delegate.metrics();
    }
}
