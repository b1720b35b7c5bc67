package io.highwater.saga;

import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.tenant.SeparateThreads;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// Runs a task periodically while the application runs. It uses its own thread, because `@EnableScheduling` would also
/// activate the application's `@Scheduled` methods.
///
/// Thread-safety: any thread.
final class PeriodicTask implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);
    private static final Duration TIME_TO_FINISH = Duration.ofSeconds(5);

    private final String name;
    private final Duration pause;
    private final SeparateThreads threads;
    private final Tenancy tenancy;
    private final Consumer<TenantDatabase> work;
    private final boolean isNeeded;
    private @Nullable ScheduledExecutorService thread;

    /// @param name the name of the thread
    /// @param isNeeded whether the task starts automatically; false saves the thread
    PeriodicTask(String name, Duration pause, Runnable work, boolean isNeeded) {
        this(name, pause, Tenancy.NONE, _ -> work.run(), isNeeded);
    }

    /// Creates a task that runs for each database separately.
    PeriodicTask(String name, Duration pause, Tenancy tenancy, Consumer<TenantDatabase> work, boolean isNeeded) {
        this.name = name;
        this.pause = pause;
        this.tenancy = tenancy;
        this.threads = new SeparateThreads(tenancy.current());
        this.work = work;
        this.isNeeded = isNeeded;
    }

    @Override
    public boolean isAutoStartup() {
        return isNeeded;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // runOnce logs all failures.
    public synchronized void start() {
        thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
        thread.scheduleWithFixedDelay(
                () -> tenancy.databases().forEach(database -> threads.start(database, () -> runOnce(database))),
                0,
                pause.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /// Logs a failure, which the next run retries. Outages are logged at debug level, because health shows them.
    private void runOnce(TenantDatabase database) {
        try {
            work.accept(database);
        } catch (RuntimeException | Error e) {
            (Failure.of(e) == Failure.INFRASTRUCTURE ? LOG.atDebug() : LOG.atError())
                    .setCause(e)
                    .log("{} failed", database.label(name));
        }
    }

    @Override
    public synchronized void stop() {
        if (thread == null) {
            return;
        }
        thread.shutdown();
        try {
            thread.awaitTermination(TIME_TO_FINISH.toMillis(), TimeUnit.MILLISECONDS);
            threads.awaitEnd(TIME_TO_FINISH);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.shutdownNow();
        thread = null;
    }

    @Override
    public synchronized boolean isRunning() {
        return thread != null;
    }
}
