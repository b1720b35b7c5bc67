package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.outage.OutageLog;
import io.highwater.outbox.internal.scheduling.OverdueMessages.Overdue;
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

    /// How often an instance that has never met a scheduled message looks for those of other instances.
    private static final Duration WHILE_UNUSED = Duration.ofSeconds(5);

    private final ScheduledMessageTable table;
    private final OverdueMessages due;
    private final DueMessageMover single;
    private final List<Mover> movers;
    private final TransactionOperations autoCommit;
    private final SchedulingSettings settings;
    private final Runnable beforeStart;
    private final boolean isAutoStartup;
    private final OutageLog outages = new OutageLog("the database (scheduled messages)");
    private volatile Measurement latest = new Measurement(Overdue.NOTHING, System.nanoTime());
    private @Nullable Running running;

    private record Measurement(Overdue overdue, long atNs) {
        Duration age() {
            return Duration.ofNanos(System.nanoTime() - atNs);
        }
    }

    /// The polling thread and its stop latch. An interrupt is not used, because it would reach the connection pool.
    private record Running(Thread thread, CountDownLatch stop) {}

    /// @param beforeStart stores the declared schedules, so that none is sent in its former version
    DueMessagePoller(
            ScheduledMessageTable table,
            DeclaredSchedules declared,
            TransactionOperations autoCommit,
            SchedulingSettings settings,
            Runnable beforeStart,
            boolean isAutoStartup) {
        this.table = table;
        this.due = new OverdueMessages(table, declared);
        this.single = new DueMessageMover(table);
        this.movers = List.of(single, new OccurrenceMover(table, declared, table::now));
        this.autoCommit = autoCommit;
        this.settings = settings;
        this.beforeStart = beforeStart;
        this.isAutoStartup = isAutoStartup;
    }

    /// Returns the oldest due message. While polls fail or hang, its time is an upper bound.
    Overdue overdue() {
        var measured = latest;
        var overdue = measured.overdue();
        var isExpected = table.isInUse() || outages.waitingFor().isPresent();
        var isStale = measured.age().compareTo(settings.pollInterval().plus(LONGEST_POLL)) >= 0;
        return isExpected && isStale && isAutoStartup
                ? new Overdue(overdue.time().plus(measured.age()), overdue.message())
                : overdue;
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
            beforeStart.run();
            var stop = new CountDownLatch(1);
            running = new Running(
                    Thread.ofPlatform().name("highwater-scheduling").daemon().start(() -> pollUntil(stop)), stop);
        }
    }

    private void pollUntil(CountDownLatch stop) {
        try {
            var hasMoved = poll();
            var polledNs = System.nanoTime();
            while (!stop.await(
                    (hasMoved ? BETWEEN_BATCHES : settings.pollInterval()).toMillis(), TimeUnit.MILLISECONDS)) {
                if (table.isInUse() || System.nanoTime() - polledNs >= WHILE_UNUSED.toNanos()) {
                    hasMoved = poll();
                    polledNs = System.nanoTime();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns whether a batch was processed. No failure may end the thread, not even an `OutOfMemoryError`.
    private boolean poll() {
        try {
            var oldest = table.isInUse() || table.hasMessages() ? oldestDue() : Optional.<Overdue>empty();
            latest = new Measurement(oldest.orElse(Overdue.NOTHING), System.nanoTime());
            var hasMoved = oldest.isPresent() && autoCommit.execute(_ -> moveDue());
            outages.up();
            return hasMoved;
        } catch (RuntimeException | Error e) {
            outages.down(reasonOf(e));
            return false;
        }
    }

    private Optional<Overdue> oldestDue() {
        return autoCommit.execute(_ -> {
            table.use();
            return due.oldest();
        });
    }

    private boolean moveDue() {
        moveOneByOne(due.nextRetries(RETRIES_PER_POLL));
        var hasMoved = false;
        for (var mover : movers) {
            try {
                hasMoved |= mover.moveBatch(settings.batchSize());
            } catch (DataAccessException e) {
                requireFaultOfMessage(e);
                moveOneByOne(mover.nextBatch(settings.batchSize()));
                hasMoved = true;
            }
        }
        return hasMoved;
    }

    /// Moves messages individually, so that one that the outbox table rejects does not block the others.
    private void moveOneByOne(List<Long> rowIds) {
        var errors = new ArrayList<String>();
        for (long rowId : rowIds) {
            try {
                movers.forEach(mover -> mover.moveOne(rowId));
            } catch (DataAccessException e) {
                requireFaultOfMessage(e);
                errors.add(reasonOf(e));
                due.postpone(rowId, errors.getLast());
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
        single.moveBatch(0);
    }

    /// Returns only the first line of the error, because PostgreSQL quotes the row in later lines.
    static String reasonOf(Throwable thrown) {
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
