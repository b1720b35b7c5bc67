package io.highwater.saga;

import io.highwater.saga.internal.deadline.DeadlineProcessor;
import io.highwater.saga.internal.deadline.DeadlineWatermark;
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
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
    private final RollbackRecorder failures;
    private final LocalStepWatchdog locals;
    private final DeadlineWatermark watermark;
    private final Clock clock;
    private volatile long lastLookNs = System.nanoTime();
    private volatile Duration delay = Duration.ZERO;
    private volatile List<String> waitingFor = List.of();

    /// @param versions the saga versions that this instance defines
    DueSagas(
            SagaStore store,
            Set<Version> versions,
            ParkedInputProcessor redelivery,
            DeadlineProcessor deadlines,
            RollbackRecorder failures,
            LocalStepWatchdog locals,
            DeadlineWatermark watermark,
            Clock clock) {
        this.store = store;
        this.versions = versions;
        this.redelivery = redelivery;
        this.deadlines = deadlines;
        this.failures = failures;
        this.locals = locals;
        this.watermark = watermark;
        this.clock = clock;
    }

    /// Scans like [#scan], but delays a deadline until the messages that preceded it are consumed, for at most
    /// `highwater.saga.max-deadline-delay`, so that consumer lag does not make a saga compensate. Local steps are
    /// queued for their own threads.
    public synchronized void scanOnceHeard() {
        try {
            var now = clock.instant();
            failures.flush();
            // Most scans find nothing, which a single query detects. If the health report lists a delay, a full scan is
            // needed to clear it.
            if (waitingFor.isEmpty() && store.isIdle(now)) {
                lastLookNs = System.nanoTime();
                delay = Duration.ZERO;
                return;
            }
            var due = store.dueSince(now);
            if (Collections.disjoint(due.keySet(), versions)) {
                redelivery.run(now);
                lastLookNs = System.nanoTime();
                report(due, "", now);
            } else {
                var heard = watermark.advance(now);
                scan(heard.time(), locals.queue()::add);
                report(due, heard.obstacle(), now);
            }
        } catch (RuntimeException e) {
            watermark.databaseFailed();
            throw e;
        }
    }

    /// Processes up to 1,000 due sagas, regardless of unread messages, and runs their local steps on this thread.
    /// Throws if the database is down.
    public void scan() {
        failures.flush();
        scan(clock.instant(), locals.steps()::run);
    }

    /// Returns the time since the last query for a due saga. The end of a scan would be a poor measure, because a
    /// scan can take minutes after an outage.
    Duration sinceLastLook() {
        return Duration.ofNanos(System.nanoTime() - lastLookNs);
    }

    /// Returns how long the oldest deadline was overdue at the last scan.
    Duration delay() {
        return delay;
    }

    /// Describes what delayed deadlines and parked inputs at the last scan, failing sagas, and slow local steps.
    List<String> waitingFor() {
        return Stream.of(waitingFor, failures.waitingFor(), locals.waitingFor())
                .flatMap(List::stream)
                .toList();
    }

    /// Delivers parked inputs before it fires deadlines, because a punctual reply may have been parked.
    private void scan(Instant dueBy, BiConsumer<UUID, LocalStepKey> localSteps) {
        int most = redelivery.run(clock.instant()) ? MAX_PER_SCAN : 0;
        for (int count = 0; count < most && deadlines.wakeNext(versions, dueBy, localSteps); count++) {
            lastLookNs = System.nanoTime();
        }
        lastLookNs = System.nanoTime();
    }

    private void report(Map<Version, Instant> due, String obstacle, Instant now) {
        var awaited = new TreeSet<>(redelivery.waitingFor());
        due.forEach((version, since) -> {
            if (since.plus(SagaInputQueue.USUAL_DELAY).isBefore(now)) {
                awaited.add(versions.contains(version) ? obstacle : "an instance that wakes the sagas of " + version);
            }
        });
        awaited.remove("");
        if (waitingFor.isEmpty() && !awaited.isEmpty()) {
            LOG.warn("sagas are waiting for {}", String.join("; and for ", awaited));
        } else if (!waitingFor.isEmpty() && awaited.isEmpty()) {
            LOG.info("sagas are no longer held up");
        }
        waitingFor = List.copyOf(awaited);
        delay = Duration.between(due.values().stream().min(Instant::compareTo).orElse(now), now);
    }
}
