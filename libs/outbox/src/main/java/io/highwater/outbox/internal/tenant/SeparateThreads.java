package io.highwater.outbox.internal.tenant;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Runs periodic work for each tenant or database on a thread of its own, so that one that is down delays only itself.
/// Without tenants, the caller's thread does the work.
///
/// Thread-safety: any thread.
public final class SeparateThreads {
    private final CurrentTenant current;
    private final Map<Object, Thread> running = new ConcurrentHashMap<>();

    public SeparateThreads(CurrentTenant current) {
        this.current = current;
    }

    /// Begins the work, unless the previous work for this key is still running.
    ///
    /// @param work must handle its own failures
    public void start(Object key, Runnable work) {
        if (!current.hasTenants()) {
            work.run();
            return;
        }
        var thread = Thread.ofVirtual().name(Thread.currentThread().getName()).unstarted(() -> {
            try {
                work.run();
            } finally {
                running.remove(key);
            }
        });
        if (running.putIfAbsent(key, thread) == null) {
            thread.start();
        }
    }

    /// Waits for the running work, and interrupts what is left after the limit.
    public void awaitEnd(Duration limit) throws InterruptedException {
        var endNs = System.nanoTime() + limit.toNanos();
        for (var thread : running.values()) {
            if (thread.isAlive() && !thread.join(Duration.ofNanos(endNs - System.nanoTime()))) {
                thread.interrupt();
            }
        }
    }
}
