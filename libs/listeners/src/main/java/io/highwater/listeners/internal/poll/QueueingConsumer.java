package io.highwater.listeners.internal.poll;

import io.highwater.listeners.internal.client.NonCommittingConsumer;
import io.highwater.listeners.internal.commit.OffsetCommitter;
import io.highwater.listeners.internal.position.PassedOffsets;
import io.highwater.listeners.internal.queue.KeyQueue;
import io.highwater.listeners.internal.queue.TurnHandler;
import io.highwater.listeners.internal.queue.Workers;
import io.highwater.listeners.internal.readmodel.ReadModelCursor;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The consumer of a [TypedContainer]. Each poll puts its records into the [KeyQueue], and lets the [OffsetCommitter]
/// commit. That is not left to the container's listener, because a container can drop a poll, and the next commit would
/// pass its records. All other commits are skipped for the same reason.
///
/// Thread-safety: the container's thread polls. Handlers may also call the consumer, and then wait for that poll.
final class QueueingConsumer extends NonCommittingConsumer<byte[], byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(QueueingConsumer.class);

    /// Under the consumer protocol, even the shortest poll must wait for the client's background thread.
    private static final Duration SHORTEST_POLL = Duration.ofMillis(5);

    /// The poll while some workers run, or a read model is built. Workers cannot end a poll when they free memory, or
    /// call the consumer.
    private static final Duration BUSY_POLL = Duration.ofMillis(50);

    /// The time between polls while all workers are taken, during which handlers can call the consumer at once.
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(100);

    /// How long running handlers may delay a rebalance. The next owner then waits for their inbox rows.
    private static final Duration WAIT_FOR_HANDLERS = Duration.ofSeconds(1);

    /// The lock is fair, or the container's thread would reacquire it after each poll.
    private final Lock lock = new ReentrantLock(true);

    private final TypedContainer container;
    private final Workers workers;
    private final OffsetCommitter committer;
    private final ConsumerStatus status;
    private final PassedOffsets passed;
    private final Optional<ReadModelCursor> cursor;
    private final int maxPollRecords;
    private final Set<TopicPartition> pausedForPoll = new HashSet<>();
    private @Nullable TurnHandler handler;
    private boolean wasPollFull;

    QueueingConsumer(
            Consumer<byte[], byte[]> consumer,
            TypedContainer container,
            Workers workers,
            OffsetCommitter committer,
            ConsumerStatus status,
            PassedOffsets passed,
            int maxPollRecords) {
        super(consumer);
        this.container = container;
        this.workers = workers;
        this.committer = committer;
        this.status = status;
        this.passed = passed;
        this.cursor = container.listener().readModel().map(model -> new ReadModelCursor(model, consumer, workers));
        this.maxPollRecords = maxPollRecords;
    }

    boolean hasWork() {
        return workers.read(KeyQueue::hasWork);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        if (handler == null) { // Only now is this the container's thread, whose state the workers need.
            handler = container.listener().openFor(this, passed);
            for (var worker = 0; worker < container.listener().concurrentKeys(); worker++) {
                workers.start(handler);
            }
        }
        workers.replaceStuck(handler);
        run(this::updateAssignment);
        var hasFreeWorker = workers.awaitFreeWorker(wasPollFull ? Duration.ZERO : BETWEEN_POLLS);
        workers.rethrowError();
        return fetch(hasFreeWorker ? limited(timeout) : SHORTEST_POLL);
    }

    private Duration limited(Duration timeout) {
        var isBusy = workers.read(KeyQueue::runningTurns) > 0
                || cursor.filter(ReadModelCursor::isChanging).isPresent();
        var limit = isBusy ? BUSY_POLL : workers.untilNextTurn();
        return Collections.max(List.of(SHORTEST_POLL, Collections.min(List.of(limit, timeout))));
    }

    private ConsumerRecords<byte[], byte[]> fetch(Duration timeout) {
        return call(() -> {
            commitIfDue();
            try {
                var fetched = pollUnlessFull(timeout);
                wasPollFull = fetched.count() >= maxPollRecords;
                if (!fetched.isEmpty()) {
                    enqueue(fetched);
                }
                return fetched;
            } catch (Error e) { // The positions may have passed records that are not queued, so none is committed.
                drop(delegate.assignment());
                throw e;
            }
        });
    }

    private void commitIfDue() {
        try {
            committer.commitIfDue();
            cursor.ifPresent(it -> it.reportIfDue(committer::finishedOffsets));
            status.measureLagIfHeldUp();
        } catch (WakeupException e) {
            delegate.wakeup(); // It was meant for the poll.
        }
    }

    /// Polls with the full partitions paused, and those of a read model that must wait.
    private ConsumerRecords<byte[], byte[]> pollUnlessFull(Duration timeout) {
        try {
            alignReadModel();
            pauseForPoll(workers.read(KeyQueue::full));
            return delegate.poll(timeout);
        } finally {
            pausedForPoll.forEach(this::resumeAfterPoll);
            pausedForPoll.clear();
        }
    }

    private void alignReadModel() {
        cursor.ifPresent(it -> pauseForPoll(it.align()));
    }

    /// Pauses partitions only until the poll returns, to preserve the application's pauses.
    private void pauseForPoll(Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            var unpaused = unpaused();
            unpaused.retainAll(Set.copyOf(partitions));
            pausedForPoll.addAll(unpaused);
            delegate.pause(unpaused);
        }
    }

    private void resumeAfterPoll(TopicPartition partition) {
        try {
            delegate.resume(List.of(partition));
        } catch (IllegalStateException e) {
            // The partition was revoked, which has also ended its pause.
        }
    }

    private void enqueue(ConsumerRecords<byte[], byte[]> fetched) {
        try {
            passed.fetched(fetched);
            container.listener().noteWithdrawals(fetched);
            container.listener().assignIds(fetched);
        } finally {
            workers.update(queue -> {
                queue.add(fetched);
                queue.pause(container.contestedOf(fetched.partitions()));
            });
        }
    }

    private void updateAssignment() {
        var assignment = delegate.assignment();
        var paused = new HashSet<>(delegate.paused());
        paused.addAll(container.contestedOf(assignment));
        workers.update(queue -> queue.assign(assignment, paused));
    }

    /// Also holds back the queued records, because the container reports the pause before its next poll.
    @Override
    public void pause(Collection<TopicPartition> partitions) {
        run(() -> {
            delegate.pause(partitions);
            pausedForPoll.removeAll(partitions);
            workers.update(queue -> queue.pause(partitions));
        });
    }

    @Override
    protected ConsumerRebalanceListener decorate(ConsumerRebalanceListener ofContainer) {
        return new Rebalances(ofContainer);
    }

    /// Waits for the running handlers, and commits them. It keeps polling, so that it delays no rebalance.
    @Override
    public void unsubscribe() {
        workers.update(KeyQueue::stop);
        while (handler != null && !workers.awaitEnd(WAIT_FOR_HANDLERS)) {
            workers.replaceStuck(handler);
            try {
                fetch(SHORTEST_POLL);
            } catch (KafkaException | IllegalStateException e) { // a wakeup, or the consumer has left its group
                LOG.debug("a poll failed while waiting for the last handlers", e);
            }
        }
        run(() -> {
            committer.commitAtStop();
            drop(delegate.assignment());
        });
        super.unsubscribe();
    }

    /// After a fatal error the container closes without unsubscribing, so that no slow handler delays a successor.
    @Override
    protected void beforeClose() {
        run(() -> {
            workers.update(KeyQueue::stop);
            committer.commitNow();
            drop(delegate.assignment());
        });
        status.close();
    }

    private void drop(Collection<TopicPartition> partitions) {
        committer.revoked(partitions);
        passed.revoked(partitions);
        cursor.ifPresent(it -> it.forget(partitions));
        pausedForPoll.removeAll(partitions);
        workers.update(queue -> queue.revoke(partitions));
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

    /// Drops revoked records at once, because an eager rebalance can revoke and reassign within one poll.
    private final class Rebalances implements ConsumerRebalanceListener {
        private final ConsumerRebalanceListener ofContainer;

        Rebalances(ConsumerRebalanceListener ofContainer) {
            this.ofContainer = ofContainer;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            committer.assigned(partitions);
            cursor.ifPresent(it -> it.forget(partitions));
            try {
                ofContainer.onPartitionsAssigned(partitions);
            } finally {
                alignReadModel(); // The same poll can fetch these partitions.
            }
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            try {
                workers.update(queue -> queue.pause(partitions));
                workers.awaitIdle(partitions, WAIT_FOR_HANDLERS);
                ofContainer.onPartitionsRevoked(partitions);
                committer.commitNow();
            } finally {
                drop(partitions);
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            drop(partitions);
            ofContainer.onPartitionsLost(partitions);
        }
    }
}
