package io.highwater.listeners.internal.lifecycle;

import io.highwater.listeners.internal.transaction.HandlerTimeout;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationEventPublisher;

/// Aborts overdue handlers, and reports the instance as not alive while too many have ignored that. It has a thread of
/// its own, because the consumers' threads may be waiting for the broker.
public final class HandlerWatchdog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerWatchdog.class);

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("handler-timeout").factory());

    private final HandlerTimeout timeout;
    private final ApplicationEventPublisher application;
    private LivenessState reported = LivenessState.CORRECT;

    @SuppressWarnings("FutureReturnValueIgnored") // the task reports its own failures
    public HandlerWatchdog(HandlerTimeout timeout, ApplicationEventPublisher application) {
        this.timeout = timeout;
        this.application = application;
        thread.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
    }

    private void check() {
        try {
            timeout.abortOverdue();
            var state = timeout.hanging().isEmpty() ? LivenessState.CORRECT : LivenessState.BROKEN;
            if (state != reported) {
                reported = state;
                AvailabilityChangeEvent.publish(application, this, state);
            }
        } catch (RuntimeException e) { // An exception would cancel the periodic task.
            LOG.warn("could not check the handlers' timeouts", e);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
