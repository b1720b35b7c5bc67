package io.highwater.listeners.internal.queue;

import io.highwater.listeners.internal.retry.FailureReporter;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.outbox.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The threads that run the turns of a [KeyQueue], and the lock that guards it.
///
/// Thread-safety: any thread.
public final class Workers {
    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);
    private static final Duration AFTER_REFUSED_DEAD_LETTER = Duration.ofSeconds(5);

    private final KeyQueue queue;
    private final FailureReporter failures;
    private final HandlerTimeout timeout;
    private final BooleanSupplier isRunning;
    private final ThreadFactory factory;
    private final long startNs = System.nanoTime();

    private final Lock lock = new ReentrantLock();
    private final Condition mayHaveTurn = lock.newCondition();
    private final Condition workerIsFree = lock.newCondition();
    private final Condition turnHasEnded = lock.newCondition();
    private final Set<Thread> threads = new HashSet<>();

    /// The turns that are in their handlers. The thread that removes a turn from here must end it.
    private final Map<Thread, Turn> turns = new HashMap<>();

    private volatile @Nullable Error error;

    /// @param isRunning whether the container is running. Once it is not, the queue is stopped
    public Workers(
            KeyQueue queue, FailureReporter failures, HandlerTimeout timeout, BooleanSupplier isRunning, String group) {
        this.queue = queue;
        this.failures = failures;
        this.timeout = timeout;
        this.isRunning = isRunning;
        // Platform threads: a handler that computes, or waits in native code, would block other virtual threads.
        // They are daemons, so that a handler that hangs cannot keep the JVM alive.
        this.factory = Thread.ofPlatform().daemon().name(group + "-worker-", 1).factory();
    }

    public <T> T read(Function<KeyQueue, T> query) {
        return locked(() -> query.apply(queue));
    }

    /// Changes the queue, and wakes a worker if it then has a turn.
    public void update(Consumer<KeyQueue> change) {
        locked(() -> {
            change.accept(queue);
            wakeAnother();
            return true;
        });
    }

    /// Starts one more worker.
    public void start(TurnHandler handler) {
        start(handler, () -> {});
    }

    private Thread start(TurnHandler handler, Runnable first) {
        return locked(() -> {
            var thread = factory.newThread(() -> work(handler, first));
            thread.start();
            threads.add(thread);
            return thread;
        });
    }

    private void work(TurnHandler handler, Runnable first) {
        try {
            handler.enterThread();
            first.run();
            for (var next = take(); next.isPresent(); next = take()) {
                var turn = next.get();
                var work = turn.work();
                run(turn, () -> !turn.isWithdrawn() && handler.asTenantOf(work, () -> handler.handle(work)));
            }
        } catch (Throwable e) { // A handler's exceptions do not arrive here, but its errors do.
            LOG.error("a worker has failed, and its listener stops: {}", LogText.of(e));
            error = e instanceof Error fatal ? fatal : new AssertionError("a worker has failed", e);
        } finally {
            handler.leaveThread();
            update(_ -> {
                turns.remove(Thread.currentThread());
                threads.remove(Thread.currentThread());
                turnHasEnded.signalAll();
                workerIsFree.signalAll();
            });
        }
    }

    /// Waits for a turn. Returns empty if the worker must end.
    private Optional<Turn> take() {
        return locked(() -> {
            while (error == null && threads.contains(Thread.currentThread())) {
                if (!isRunning.getAsBoolean()) {
                    queue.stop();
                }
                var turn = queue.next(nowNs());
                turn.ifPresent(it -> turns.put(Thread.currentThread(), it));
                if (turn.isPresent() || queue.isStopping()) {
                    wakeAnother();
                    return turn;
                }
                workerIsFree.signalAll();
                await(mayHaveTurn, queue.nextDueNs() - nowNs());
            }
            return Optional.empty();
        });
    }

    /// Wakes one idle worker, which wakes the next if more is due. It also learns of an earlier due time.
    private void wakeAnother() {
        if (queue.isStopping() || queue.nextDueNs() != Long.MAX_VALUE) {
            mayHaveTurn.signal();
        }
    }

    private void run(Turn turn, BooleanSupplier handling) {
        try {
            var hasSucceeded = handling.getAsBoolean();
            if (leaveHandler() && end(() -> queue.finished(turn, hasSucceeded, nowNs())) && hasSucceeded) {
                failures.noOutage();
            }
        } catch (RecordFailure failure) {
            if (leaveHandler()) {
                fail(turn, failure);
            }
        }
    }

    /// Returns false if the worker has been replaced, and its turn belongs to another.
    private boolean leaveHandler() {
        Thread.interrupted(); // A handler's interrupt must not fail the dead letter, or the next handler.
        return locked(() -> turns.remove(Thread.currentThread()) != null);
    }

    private void fail(Turn turn, RecordFailure failure) {
        var record = turn.first().record;
        var attempt = turn.attempt();
        var verdict = locked(() -> {
            turnHasEnded.signalAll();
            return queue.failed(turn, failure, nowNs());
        });
        if (failure.isOutage()) {
            failures.outage(failure);
        } else if (verdict != KeyQueue.Verdict.UNCOUNTED) {
            failures.attemptFailed(record, failure, attempt);
        }
        if (verdict == KeyQueue.Verdict.DEAD_LETTER) {
            end(
                    failures.publishDeadLetter(record, failure, attempt)
                            ? () -> queue.deadLettered(turn, nowNs())
                            : () -> queue.postpone(turn, AFTER_REFUSED_DEAD_LETTER, nowNs()));
        }
    }

    /// Ends a turn, and returns whether no record waits for the end of an outage.
    private boolean end(Runnable inQueue) {
        return locked(() -> {
            inQueue.run();
            turnHasEnded.signalAll();
            return !queue.hasOutage();
        });
    }

    /// Replaces each worker whose handler has ignored its timeout. The new worker ends the turn, so its key goes on.
    public void replaceStuck(TurnHandler handler) {
        update(_ -> Map.copyOf(turns)
                .forEach((stuck, turn) -> timeout.abandonIfStuck(stuck).ifPresent(call -> {
                    turns.remove(stuck);
                    threads.remove(stuck);
                    turns.put(start(handler, () -> run(turn, () -> outcomeOf(call, turn, handler))), turn);
                })));
    }

    private static boolean outcomeOf(HandlerTimeout.AbandonedCall call, Turn turn, TurnHandler handler) {
        return !call.hasCommitted()
                && handler.asTenantOf(turn.work(), () -> {
                    try {
                        call.afterRollback().run(call.failure());
                    } catch (RuntimeException e) {
                        throw handler.explain(turn.work(), e);
                    }
                    throw handler.explain(turn.work(), call.failure());
                });
    }

    /// Rethrows the `Error` that has ended a worker, so that it stops the container.
    public void rethrowError() {
        var thrown = error;
        if (thrown != null) {
            throw thrown;
        }
    }

    /// Waits while a new record would find no worker, but not beyond the limit. Returns whether it would find one.
    public boolean awaitFreeWorker(Duration limit) {
        return awaitUntil(() -> !queue.isSaturated(nowNs()), workerIsFree, limit);
    }

    /// Waits until no key of these partitions is running, but not beyond the limit.
    public void awaitIdle(Collection<TopicPartition> partitions, Duration limit) {
        awaitUntil(() -> !queue.isRunningAny(partitions), turnHasEnded, limit);
    }

    /// Waits for the end of all workers of a stopped queue, but not beyond the limit. Returns whether they have ended.
    public boolean awaitEnd(Duration limit) {
        return awaitUntil(threads::isEmpty, turnHasEnded, limit);
    }

    /// Returns the time until a record is due, which is negative if one is due already.
    public Duration untilNextTurn() {
        return Duration.ofNanos(read(KeyQueue::nextDueNs) - nowNs());
    }

    private boolean awaitUntil(BooleanSupplier condition, Condition signal, Duration limit) {
        var endNs = nowNs() + limit.toNanos();
        return locked(() -> {
            while (!condition.getAsBoolean() && nowNs() < endNs) {
                await(signal, endNs - nowNs());
            }
            return condition.getAsBoolean();
        });
    }

    @SuppressWarnings("WaitNotInLoop") // Each caller has the loop.
    private static void await(Condition signal, long timeoutNs) {
        try {
            signal.awaitNanos(timeoutNs);
        } catch (InterruptedException e) {
            LOG.debug("ignored an interrupt: only its container stops a listener");
        }
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private long nowNs() {
        return System.nanoTime() - startNs;
    }
}
