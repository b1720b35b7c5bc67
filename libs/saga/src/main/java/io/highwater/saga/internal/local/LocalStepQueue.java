package io.highwater.saga.internal.local;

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
    private final ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
    private final SequencedMap<LocalStepKey, SequencedSet<UUID>> waiting = new LinkedHashMap<>();

    /// The running steps, with one entry for each busy thread.
    private final List<LocalStepKey> active = new ArrayList<>();

    private boolean running;

    public LocalStepQueue(BiConsumer<UUID, LocalStepKey> localSteps, int threads) {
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

    public synchronized void add(UUID sagaId, LocalStepKey code) {
        var sagas = waiting.computeIfAbsent(code, key -> new LinkedHashSet<>());
        if (sagas.size() < CAPACITY_PER_CODE) {
            sagas.add(sagaId);
        }
        dispatch();
    }

    /// Removes and returns the queued sagas that cannot get a thread while the stuck attempts hold theirs.
    synchronized Map<LocalStepKey, Set<UUID>> drainBlockedBy(List<LocalStepKey> stuck) {
        var blocked = new HashMap<LocalStepKey, Set<UUID>>(waiting);
        blocked.keySet().removeIf(code -> hasThreadFor(code, stuck));
        blocked.keySet().forEach(waiting::remove);
        return blocked;
    }

    private void dispatch() {
        for (var entry : new LinkedHashMap<>(waiting).entrySet()) {
            var code = entry.getKey();
            var sagas = entry.getValue();
            while (running && !sagas.isEmpty() && hasThreadFor(code, active)) {
                var sagaId = sagas.removeFirst();
                waiting.putLast(code, sagas);
                active.add(code);
                executor.execute(() -> run(sagaId, code));
            }
        }
    }

    private boolean hasThreadFor(LocalStepKey code, List<LocalStepKey> taken) {
        return taken.size() < (taken.contains(code) ? threads / 2 : threads);
    }

    private void run(UUID sagaId, LocalStepKey code) {
        try {
            localSteps.accept(sagaId, code);
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("the local step of saga {} is left to the next scan", sagaId);
        } finally {
            release(code);
        }
    }

    private synchronized void release(LocalStepKey code) {
        active.remove(code);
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
