package io.highwater.saga;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.saga.internal.deadline.DeadlineProcessor;
import io.highwater.saga.internal.deadline.DeadlineWatermark;
import io.highwater.saga.internal.deadline.QueueMonitor;
import io.highwater.saga.internal.execution.LocalStepKey;
import io.highwater.saga.internal.execution.RollbackRecorder;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.local.LocalStepWatchdog;
import io.highwater.saga.internal.messaging.ParkedInputProcessor;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.internal.store.Version;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/// Scans for saga work that no message triggers: delivers parked inputs, and processes the sagas that are due.
///
/// The library scans every `highwater.saga.scan-interval`. A test with its own `Clock` bean can call [#scan].
///
/// Thread-safety: any thread.
public final class DueSagas {

    private static final Logger LOG = LoggerFactory.getLogger(DueSagas.class);

    /// Limit of due sagas per scan: large enough for a burst, yet ensures that each scan ends.
    private static final int MAX_PER_SCAN = 1_000;

    private final SagaStore store;
    private final Set<Version> versions;
    private final ParkedInputProcessor redelivery;
    private final DeadlineProcessor deadlines;
    private final QueueMonitor queues;
    private final RollbackRecorder failures;
    private final LocalStepWatchdog locals;
    private final Tenancy tenancy;
    private final Function<TenantDatabase, DeadlineWatermark> watermarks;
    private final Clock clock;
    private volatile long lastLookNs = System.nanoTime();
    private final Map<TenantDatabase, Scans> scans = new ConcurrentHashMap<>();

    /// The state of the scans of one database. Its lock keeps them apart.
    private static final class Scans {
        private final DeadlineWatermark watermark;
        private volatile Duration delay = Duration.ZERO;
        private volatile List<String> waitingFor = List.of();

        Scans(DeadlineWatermark watermark) {
            this.watermark = watermark;
        }
    }

    /// @param versions the saga versions that this instance defines
    DueSagas(
            SagaStore store,
            Set<Version> versions,
            ParkedInputProcessor redelivery,
            DeadlineProcessor deadlines,
            QueueMonitor queues,
            RollbackRecorder failures,
            LocalStepWatchdog locals,
            Tenancy tenancy,
            Function<TenantDatabase, DeadlineWatermark> watermarks,
            Clock clock) {
        this.store = store;
        this.versions = versions;
        this.redelivery = redelivery;
        this.deadlines = deadlines;
        this.queues = queues;
        this.failures = failures;
        this.locals = locals;
        this.tenancy = tenancy;
        this.watermarks = watermarks;
        this.clock = clock;
    }

    /// Scans like [#scan], but delays a deadline until the messages that preceded it are consumed, for at most
    /// `highwater.saga.max-deadline-delay`, so that consumer lag does not make a saga compensate. Local steps are
    /// queued for their own threads.
    public void scanOnceHeard() {
        tenancy.databases().forEach(this::scanOnceHeard);
    }

    void scanOnceHeard(TenantDatabase database) {
        var state = scans.computeIfAbsent(database, _ -> new Scans(watermarks.apply(database)));
        synchronized (state) {
            try {
                scanOnceHeard(database, state);
            } catch (RuntimeException e) {
                state.watermark.databaseFailed();
                throw e;
            }
        }
    }

    private void scanOnceHeard(TenantDatabase database, Scans state) {
        var now = clock.instant();
        failures.flush(database);
        // Most scans find nothing, which a single query detects.
        var work = database.call(() -> store.workOf(database.tenants(), now));
        var awaited = new TreeSet<>(work.hasQueues() ? queues.wakePassed(database, now) : List.<String>of());
        var heard = SingletonSupplier.of(() -> state.watermark.advance(now));
        var dueTimes = new TreeSet<>(Set.of(now));
        tenancy.current().forEach(work.busyTenants(), _ -> {
            var due = store.dueSince(now);
            awaited.addAll(
                    Collections.disjoint(due.keySet(), versions)
                            ? redelivery.run(now).waitingFor()
                            : scan(heard.obtain().time(), locals.queue()::add));
            dueTimes.addAll(due.values());
            due.forEach((version, since) -> {
                if (since.plus(SagaInputQueue.USUAL_DELAY).isBefore(now)) {
                    awaited.add(
                            versions.contains(version)
                                    ? heard.obtain().obstacle()
                                    : "an instance that wakes the sagas of " + version);
                }
            });
        });
        lastLookNs = System.nanoTime();
        awaited.remove("");
        report(state, awaited.stream().map(database::label).toList());
        state.delay = Duration.between(dueTimes.first(), now);
    }

    /// Processes up to 1,000 due sagas of each tenant, regardless of unread messages, and runs their local steps on
    /// this thread. Throws if a database is down.
    public void scan() {
        for (var database : tenancy.databases()) {
            failures.flush(database);
            queues.wakePassed(database, clock.instant());
            tenancy.current().forEach(database.tenants(), _ -> scan(clock.instant(), locals.steps()::run));
        }
    }

    /// Returns the time since the last query for a due saga. The end of a scan would be a poor measure, because a
    /// scan can take minutes after an outage.
    Duration sinceLastLook() {
        return tenancy.databases().isEmpty() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - lastLookNs);
    }

    /// Returns how long the oldest deadline was overdue at the last scan.
    Duration delay() {
        return currentScans().map(state -> state.delay).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    private Stream<Scans> currentScans() {
        scans.keySet().retainAll(Set.copyOf(tenancy.databases()));
        return scans.values().stream();
    }

    /// Describes what delayed deadlines and parked inputs at the last scan, failing sagas, and slow local steps.
    List<String> waitingFor() {
        return Stream.concat(
                        currentScans().map(state -> state.waitingFor),
                        Stream.of(failures.waitingFor(), locals.waitingFor()))
                .flatMap(List::stream)
                .toList();
    }

    /// Delivers parked inputs before it fires deadlines, because a punctual reply may have been parked.
    ///
    /// @return what the parked inputs wait for
    private List<String> scan(Instant dueBy, BiConsumer<UUID, LocalStepKey> localSteps) {
        var parked = redelivery.run(clock.instant());
        int most = parked.isComplete() ? MAX_PER_SCAN : 0;
        for (int count = 0; count < most && deadlines.wakeNext(versions, dueBy, localSteps); count++) {
            lastLookNs = System.nanoTime();
        }
        lastLookNs = System.nanoTime();
        return parked.waitingFor();
    }

    private static void report(Scans state, List<String> awaited) {
        if (state.waitingFor.isEmpty() && !awaited.isEmpty()) {
            LOG.warn("sagas are waiting for {}", String.join("; and for ", awaited));
        } else if (!state.waitingFor.isEmpty() && awaited.isEmpty()) {
            LOG.info("sagas are no longer held up");
        }
        state.waitingFor = awaited;
    }
}
