package io.highwater.saga.internal.local;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.saga.internal.execution.LocalStepKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/// Queues local steps, and runs them round-robin on a limited number of threads. Half of the threads are reserved for
/// steps that have no thread yet, so a step that hangs does not block the others.
///
/// Work that exceeds the capacity, or is still queued at shutdown, stays due in the database, where `DueSagas` finds
/// it. The executor is not a bean, because that would replace Spring Boot's default executor.
///
/// Thread-safety: any thread.
public final class LocalStepQueue implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(LocalStepQueue.class);
    private static final int CAPACITY_PER_CODE = 10_000;
    private static final int SECONDS_TO_FINISH = 5;

    private final BiConsumer<UUID, LocalStepKey> localSteps;
    private final int threads;
    private final Tenancy tenancy;
    private final ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
    private final SequencedMap<Lane, SequencedSet<UUID>> waiting = new LinkedHashMap<>();

    /// The running steps, with one entry for each busy thread.
    private final List<Lane> active = new ArrayList<>();

    private boolean running;

    /// One step of one tenant.
    record Lane(String tenant, LocalStepKey code) {}

    public LocalStepQueue(BiConsumer<UUID, LocalStepKey> localSteps, int threads, Tenancy tenancy) {
        this.tenancy = tenancy;
        this.localSteps = localSteps;
        this.threads = threads;
        var factory = Thread.ofPlatform()
                .name("saga-local-steps-", 1)
                .daemon()
                .inheritInheritableThreadLocals(false)
                .factory();
        // Without inheritance, a thread gets the system class loader, which cannot load from a Spring Boot jar.
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        executor.setThreadFactory(work -> {
            Thread thread = factory.newThread(work);
            thread.setContextClassLoader(application);
            return thread;
        });
        executor.setCorePoolSize(threads);
        executor.setWaitForTasksToCompleteOnShutdown(true);
        executor.setAwaitTerminationSeconds(SECONDS_TO_FINISH);
    }

    /// Queues a step of the current tenant.
    public synchronized void add(UUID sagaId, LocalStepKey code) {
        var sagas = waiting.computeIfAbsent(new Lane(tenancy.current().get(), code), key -> new LinkedHashSet<>());
        if (sagas.size() < CAPACITY_PER_CODE) {
            sagas.add(sagaId);
        }
        dispatch();
    }

    /// Removes and returns the queued sagas that cannot get a thread while the stuck attempts hold theirs.
    synchronized Map<Lane, Set<UUID>> drainBlockedBy(List<Lane> stuck) {
        var blocked = new HashMap<Lane, Set<UUID>>(waiting);
        blocked.keySet().removeIf(lane -> hasThreadFor(lane, stuck));
        blocked.keySet().forEach(waiting::remove);
        return blocked;
    }

    private void dispatch() {
        for (var entry : new LinkedHashMap<>(waiting).entrySet()) {
            var lane = entry.getKey();
            var sagas = entry.getValue();
            while (running && !sagas.isEmpty() && hasThreadFor(lane, active)) {
                var sagaId = sagas.removeFirst();
                waiting.putLast(lane, sagas);
                active.add(lane);
                executor.execute(() -> run(sagaId, lane));
            }
            if (sagas.isEmpty()) { // There may be thousands of tenants.
                waiting.remove(lane);
            }
        }
    }

    private boolean hasThreadFor(Lane lane, List<Lane> taken) {
        return taken.size() < (taken.stream().map(Lane::code).anyMatch(lane.code()::equals) ? threads / 2 : threads);
    }

    private void run(UUID sagaId, Lane lane) {
        try {
            tenancy.requireReachable(lane.tenant());
            tenancy.current().run(lane.tenant(), () -> localSteps.accept(sagaId, lane.code()));
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("the local step of saga {} is left to the next scan", sagaId);
        } finally {
            release(lane);
        }
    }

    private synchronized void release(Lane lane) {
        active.remove(lane);
        dispatch();
    }

    @Override
    public synchronized void start() {
        executor.initialize();
        running = true;
        dispatch();
    }

    @Override
    public void stop() {
        synchronized (this) {
            running = false;
        }
        executor.shutdown();
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }
}
