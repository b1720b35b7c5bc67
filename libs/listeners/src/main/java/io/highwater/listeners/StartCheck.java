package io.highwater.listeners;

import org.springframework.context.SmartLifecycle;

/// Runs a check once, after all listeners are registered and before the first is started.
final class StartCheck implements SmartLifecycle {
    private final Runnable check;
    private volatile boolean done;

    StartCheck(Runnable check) {
        this.check = check;
    }

    @Override
    public void start() {
        check.run();
        done = true;
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
        return done;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
