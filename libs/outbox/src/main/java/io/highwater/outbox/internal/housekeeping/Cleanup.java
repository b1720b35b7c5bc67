package io.highwater.outbox.internal.housekeeping;

/// A task of the hourly clean-up. If it is declared as a bean, it runs before the expiries.
@FunctionalInterface
public interface Cleanup {

    void run();
}
