package io.highwater.outbox.housekeeping;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// Runs the [OutboxUpkeep] and each [Expiry] hourly, to bound the size of the application's tables. It uses its own
/// thread, because `@EnableScheduling` would also activate the application's `@Scheduled` methods.
///
/// Thread-safety: any thread.
public final class CleanupJob implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(CleanupJob.class);

    private static final Duration AFTER_THE_START = Duration.ofSeconds(20);
    private static final Duration PERIOD = Duration.ofHours(1);

    private final List<Runnable> cleanups;
    private @Nullable Thread thread;

    public CleanupJob(List<Runnable> cleanups) {
        this.cleanups = List.copyOf(cleanups);
    }

    /// Runs all clean-up tasks now. A failure is logged, and does not stop the remaining tasks.
    public void run() {
        for (var cleanup : cleanups) {
            try {
                cleanup.run();
            } catch (RuntimeException e) {
                LOG.atError().setCause(e).log("a clean-up failed; it runs again in an hour");
            }
        }
    }

    @Override
    public synchronized void start() {
        thread = Thread.ofVirtual().name("highwater-cleanup").start(this::runHourly);
    }

    private void runHourly() {
        try {
            Thread.sleep(AFTER_THE_START);
            while (true) {
                run();
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void stop() {
        if (thread != null) {
            thread.interrupt();
            thread = null;
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return thread != null;
    }
}
