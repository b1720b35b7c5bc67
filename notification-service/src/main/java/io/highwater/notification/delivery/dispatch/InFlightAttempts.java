package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Tracks running attempts, collects their outcomes, and decides when the [DeliveryDispatcher] runs its next cycle.
///
/// Thread-safety: any thread.
final class InFlightAttempts {
    /// How long an outcome waits for the other running attempts, so that they are stored in one transaction.
    private static final Duration LINGER = Duration.ofMillis(25);

    private final Map<Channel, Integer> attempts = new EnumMap<>(Channel.class);
    private final List<PendingOutcome> outcomes = new ArrayList<>();
    private boolean isCycleRequested;

    synchronized int count(Channel channel) {
        return attempts.getOrDefault(channel, 0);
    }

    synchronized void begin(Channel channel) {
        attempts.merge(channel, 1, Integer::sum);
    }

    /// @param outcome empty if the attempt threw an exception
    synchronized void end(Channel channel, Optional<PendingOutcome> outcome) {
        attempts.computeIfPresent(channel, (_, count) -> count == 1 ? null : count - 1);
        outcome.ifPresent(outcomes::add);
        if (!isCycleRequested || attempts.isEmpty()) {
            requestCycle();
        }
    }

    synchronized void requestCycle() {
        isCycleRequested = true;
        notifyAll();
    }

    /// Waits up to `maxWait` until a cycle is requested, and then up to [#LINGER] for the running attempts.
    ///
    /// @return the outcomes collected since the last call
    synchronized List<PendingOutcome> awaitCycle(Duration maxWait) throws InterruptedException {
        await(() -> isCycleRequested, maxWait);
        await(attempts::isEmpty, LINGER);
        isCycleRequested = false;
        var ended = List.copyOf(outcomes);
        outcomes.clear();
        return ended;
    }

    private void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        var endNs = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean() && endNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
        }
    }
}
