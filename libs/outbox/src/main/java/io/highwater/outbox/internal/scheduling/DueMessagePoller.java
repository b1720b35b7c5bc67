package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.outage.OutageLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionOperations;

/// Polls for due messages, and moves them into the outbox one batch at a time. It uses its own thread, because
/// `@EnableScheduling` would also activate the application's `@Scheduled` methods.
///
/// Thread-safety: any thread.
final class DueMessagePoller implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(DueMessagePoller.class);

    /// The pause that leaves the database time for other work while a backlog is moved.
    private static final Duration BETWEEN_BATCHES = Duration.ofMillis(50);

    /// A low limit, so that any number of rejected messages delays the others only slightly.
    private static final int RETRIES_PER_POLL = 50;

    /// The duration after which a poll counts as stuck.
    private static final Duration LONGEST_POLL = Duration.ofSeconds(5);

    private final DueMessageMover mover;
    private final TransactionOperations autoCommit;
    private final SchedulingSettings settings;
    private final boolean isAutoStartup;
    private final OutageLog outages = new OutageLog("the database (scheduled messages)");
    private volatile Measurement latest = new Measurement(Duration.ZERO, System.nanoTime());
    private @Nullable Running running;

    private record Measurement(Duration overdue, long atNs) {}

    /// The polling thread and its stop latch. An interrupt is not used, because it would reach the connection pool.
    private record Running(Thread thread, CountDownLatch stop) {}

    DueMessagePoller(
            DueMessageMover mover,
            TransactionOperations autoCommit,
            SchedulingSettings settings,
            boolean isAutoStartup) {
        this.mover = mover;
        this.autoCommit = autoCommit;
        this.settings = settings;
        this.isAutoStartup = isAutoStartup;
    }

    /// Returns how long the oldest due message has been due. While polls fail or hang, this is an upper bound.
    Duration overdue() {
        var measured = latest;
        var age = Duration.ofNanos(System.nanoTime() - measured.atNs());
        var isCurrent = age.compareTo(settings.pollInterval().plus(LONGEST_POLL)) < 0;
        return isCurrent || !isAutoStartup
                ? measured.overdue()
                : measured.overdue().plus(age);
    }

    /// Returns why the latest poll failed, or empty if it succeeded.
    Optional<String> waitingFor() {
        return outages.waitingFor();
    }

    @Override
    public boolean isAutoStartup() {
        return isAutoStartup;
    }

    @Override
    public synchronized void start() {
        if (running == null) {
            var stop = new CountDownLatch(1);
            running = new Running(
                    Thread.ofPlatform().name("highwater-scheduling").daemon().start(() -> pollUntil(stop)), stop);
        }
    }

    private void pollUntil(CountDownLatch stop) {
        try {
            var pause = Duration.ZERO;
            while (!stop.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                pause = poll() ? BETWEEN_BATCHES : settings.pollInterval();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns whether a batch was processed. No failure may end the thread, not even an `OutOfMemoryError`.
    private boolean poll() {
        try {
            boolean hasMoved = autoCommit.execute(scope -> {
                var overdue = mover.overdue();
                latest = new Measurement(overdue.orElse(Duration.ZERO), System.nanoTime());
                return overdue.isPresent() && moveDue();
            });
            outages.up();
            return hasMoved;
        } catch (RuntimeException | Error e) {
            outages.down(reasonOf(e));
            return false;
        }
    }

    private boolean moveDue() {
        moveOneByOne(mover.nextRetries(RETRIES_PER_POLL));
        try {
            return mover.moveBatch(settings.batchSize()) > 0;
        } catch (DataAccessException e) {
            requireFaultOfMessage(e);
            moveOneByOne(mover.nextBatch(settings.batchSize()));
            return true;
        }
    }

    /// Moves messages individually, so that one that the outbox table rejects does not block the others.
    private void moveOneByOne(List<Long> rowIds) {
        var errors = new ArrayList<String>();
        for (long rowId : rowIds) {
            try {
                mover.moveOne(rowId);
            } catch (DataAccessException e) {
                requireFaultOfMessage(e);
                errors.add(reasonOf(e));
                mover.postpone(rowId, errors.getLast());
            }
        }
        if (!errors.isEmpty()) {
            LOG.atError()
                    .addKeyValue("count", errors.size())
                    .log(
                            "the outbox table has refused {} scheduled messages, which are tried again in a minute: {}",
                            errors.size(),
                            LogText.of(errors.getFirst()));
        }
    }

    /// Throws unless a message caused the failure. A missing table or privilege, or a lock timeout, fails an empty
    /// batch too. The SQLSTATE is ambiguous: row security rejects a row with that of a missing privilege.
    private void requireFaultOfMessage(DataAccessException failure) {
        if (Failure.of(failure) == Failure.INFRASTRUCTURE) {
            throw failure;
        }
        mover.moveBatch(0);
    }

    /// Returns only the first line of the error, because PostgreSQL quotes the row in later lines.
    private static String reasonOf(Throwable thrown) {
        var cause = NestedExceptionUtils.getMostSpecificCause(thrown);
        return Optional.ofNullable(cause.getMessage())
                .flatMap(message -> message.lines().findFirst())
                .orElseGet(cause::toString);
    }

    @Override
    public synchronized void stop() {
        if (running == null) {
            return;
        }
        running.stop().countDown();
        try {
            running.thread().join(LONGEST_POLL.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running = null;
    }

    @Override
    public synchronized boolean isRunning() {
        return running != null;
    }
}
