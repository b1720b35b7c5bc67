package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The attempts that run, and the outcomes of those that have ended. Decides when the [Dispatcher] takes its next turn.
///
/// Thread-safety: any thread.
final class UnderWay {
    /// How long an outcome waits for those of the other attempts, to share a transaction with them.
    private static final Duration LINGER = Duration.ofMillis(25);

    private final Map<Channel, Integer> attempts = new EnumMap<>(Channel.class);
    private final List<Outcome> outcomes = new ArrayList<>();
    private boolean news;

    synchronized int on(Channel channel) {
        return attempts.getOrDefault(channel, 0);
    }

    synchronized void begin(Channel channel) {
        attempts.merge(channel, 1, Integer::sum);
    }

    /// @param outcome empty when the attempt broke off
    synchronized void end(Channel channel, Optional<Outcome> outcome) {
        attempts.computeIfPresent(channel, (_, count) -> count == 1 ? null : count - 1);
        outcome.ifPresent(outcomes::add);
        if (!news || attempts.isEmpty()) {
            askForTurn();
        }
    }

    synchronized void askForTurn() {
        news = true;
        notifyAll();
    }

    /// Waits until there is a reason for a turn, for `patience` at most.
    ///
    /// @return the outcomes since the last call
    synchronized List<Outcome> awaitTurn(Duration patience) throws InterruptedException {
        await(() -> news, patience);
        await(attempts::isEmpty, LINGER);
        news = false;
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
