package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.LogText;
import io.highwater.outbox.OutageLog;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.scheduling.OverdueMessages.Overdue;
import io.highwater.outbox.internal.tenant.SeparateThreads;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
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
    private final Runnable declare;
    private final boolean isAutoStartup;
    private final Tenancy tenancy;
    private final SeparateThreads threads;
    private final Map<TenantDatabase, Polls> polls = new ConcurrentHashMap<>();

    private @Nullable Running running;

    private record Measurement(Overdue overdue, long atNs) {
        Duration age() {
            return Duration.ofNanos(System.nanoTime() - atNs);
        }
    }

    /// What the polls of one database have found.
    private static final class Polls {
        private final OutageLog outages;
        private final Set<String> declared = ConcurrentHashMap.newKeySet();
        private volatile Measurement latest = new Measurement(Overdue.NOTHING, System.nanoTime());

        Polls(TenantDatabase database) {
            this.outages = new OutageLog(database.label("the database (scheduled messages)"));
        }
    }

    /// The polling thread and its stop latch. An interrupt is not used, because it would reach the connection pool.
    private record Running(Thread thread, CountDownLatch stop) {}

    /// @param declare stores the current tenant's declared schedules, so that none is sent in its former version
    DueMessagePoller(
            ScheduledMessageTable table,
            DeclaredSchedules declared,
            TransactionOperations autoCommit,
            SchedulingSettings settings,
            Tenancy tenancy,
            Runnable declare,
            boolean isAutoStartup) {
        this.table = table;
        this.due = new OverdueMessages(table, declared);
        this.single = new DueMessageMover(table);
        this.movers = List.of(single, new OccurrenceMover(table, declared, table::now));
        this.autoCommit = autoCommit;
        this.settings = settings;
        this.tenancy = tenancy;
        this.threads = new SeparateThreads(tenancy.current());
        this.declare = declare;
        this.isAutoStartup = isAutoStartup;
    }

    /// Returns the oldest due message. While polls fail or hang, its time is an upper bound.
    Overdue overdue() {
        return longest(polls.values().stream().map(this::overdueOf));
    }

    private static Overdue longest(Stream<Overdue> overdue) {
        return overdue.max(Comparator.comparing(Overdue::time)).orElse(Overdue.NOTHING);
    }

    private Overdue overdueOf(Polls ofDatabase) {
        var measured = ofDatabase.latest;
        var overdue = measured.overdue();
        var isExpected = table.isInUse() || ofDatabase.outages.waitingFor().isPresent();
        var isStale = measured.age().compareTo(settings.pollInterval().plus(LONGEST_POLL)) >= 0;
        return isExpected && isStale && isAutoStartup
                ? new Overdue(overdue.time().plus(measured.age()), overdue.message())
                : overdue;
    }

    /// Returns why the latest poll failed, or empty if it succeeded.
    Optional<String> waitingFor() {
        return polls.values().stream()
                .flatMap(each -> each.outages.waitingFor().stream())
                .findFirst();
    }

    @Override
    public boolean isAutoStartup() {
        return isAutoStartup;
    }

    @Override
    public synchronized void start() {
        if (running == null) {
            polls.clear();
            if (!tenancy.hasTenants()) { // A failure then stops the start.
                tenancy.databases().forEach(database -> declareIn(database, pollsOf(database)));
            }
            var stop = new CountDownLatch(1);
            running = new Running(
                    Thread.ofPlatform().name("highwater-scheduling").daemon().start(() -> pollUntil(stop)), stop);
        }
    }

    private void pollUntil(CountDownLatch stop) {
        try {
            var polledNs = System.nanoTime() - WHILE_UNUSED.toNanos();
            do {
                if (table.isInUse() || System.nanoTime() - polledNs >= WHILE_UNUSED.toNanos()) {
                    var databases = tenancy.databases();
                    polls.keySet().retainAll(Set.copyOf(databases));
                    databases.forEach(database -> threads.start(database, () -> drain(database, stop)));
                    polledNs = System.nanoTime();
                }
            } while (!stop.await(settings.pollInterval().toMillis(), TimeUnit.MILLISECONDS));
            threads.awaitEnd(LONGEST_POLL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void drain(TenantDatabase database, CountDownLatch stop) {
        try {
            var hasMoved = poll(database, pollsOf(database));
            while (hasMoved && !stop.await(BETWEEN_BATCHES.toMillis(), TimeUnit.MILLISECONDS)) {
                hasMoved = poll(database, pollsOf(database));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Polls pollsOf(TenantDatabase database) {
        return polls.computeIfAbsent(database, Polls::new);
    }

    private void declareIn(TenantDatabase database, Polls found) {
        var undeclared = database.tenants().stream().filter(tenant -> !found.declared.contains(tenant));
        tenancy.current().forEach(undeclared.toList(), tenant -> {
            declare.run();
            found.declared.add(tenant);
        });
    }

    /// Returns whether a batch was processed. No failure may end the thread, not even an `OutOfMemoryError`.
    private boolean poll(TenantDatabase database, Polls found) {
        try {
            declareIn(database, found);
            var oldest = new LinkedHashMap<String, Overdue>();
            tenancy.current()
                    .forEach(candidatesIn(database), tenant -> oldestDue().ifPresent(it -> oldest.put(tenant, it)));
            found.latest = new Measurement(longest(oldest.values().stream()), System.nanoTime());
            var moved = new ArrayList<Boolean>();
            tenancy.current().forEach(oldest.keySet(), _ -> moved.add(autoCommit.execute(_ -> moveDue())));
            found.outages.up();
            return moved.contains(true);
        } catch (RuntimeException | Error e) {
            found.outages.down(Failure.reasonOf(e));
            return false;
        }
    }

    /// Returns the tenants that may have a due message.
    private List<String> candidatesIn(TenantDatabase database) {
        return database.call(() -> {
            if (!table.isInUse() && !table.hasMessages()) {
                return List.of();
            }
            if (!tenancy.hasTenants()) {
                return database.tenants();
            }
            table.use();
            return due.tenantsAmong(database.tenants());
        });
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
                errors.add(Failure.reasonOf(e));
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
