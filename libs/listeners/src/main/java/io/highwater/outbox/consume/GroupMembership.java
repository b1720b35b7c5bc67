package io.highwater.outbox.consume;

import java.time.Duration;
import java.util.HashSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a consumer in its group while a handler takes long. A consumer that does not poll for `max.poll.interval.ms`
/// loses its partitions, and holds up every rebalance until then. So the handler works on another thread, and the
/// consumer's own thread goes on polling, with everything paused.
///
/// Thread-safety: any thread.
final class GroupMembership {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMembership.class);

    /// Short for a group that waits for its members, long for handlers: nearly all are done before.
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Executor threads;

    GroupMembership(Executor threads) {
        this.threads = threads;
    }

    /// Returns when `work` is done. To be called by the consumer's thread.
    void keepDuring(Runnable work, Consumer<?, ?> consumer) {
        var task = new FutureTask<Void>(asCallable(work));
        threads.execute(task);
        try {
            while (!isDone(task)) {
                pollNothing(consumer);
            }
        } catch (InterruptedException e) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while handling messages", e);
        }
    }

    private static Callable<Void> asCallable(Runnable work) {
        return () -> {
            work.run();
            return null;
        };
    }

    private static boolean isDone(FutureTask<?> task) throws InterruptedException {
        try {
            task.get(PERIOD.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RuntimeException failure -> throw failure;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException(e);
            }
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
                            partition, records.records(partition).getFirst().offset()));
        } catch (KafkaException e) { // a shutdown, or something that the container's next poll meets again
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("a poll beside a handler failed");
        } finally {
            running.retainAll(consumer.assignment());
            consumer.resume(running);
        }
    }
}
