package io.highwater.testkit.bridge;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Which requests a fault hits, what it does to them, and how often it has done so. Thread-safe.
public final class FaultRule {
    private final Target target;
    private final Effect effect;
    private final CompletableFuture<Boolean> healed = new CompletableFuture<>();
    private int hits;

    public FaultRule(Target target, Effect effect) {
        this.target = target;
        this.effect = effect;
    }

    public Target target() {
        return target;
    }

    public Effect effect() {
        return effect;
    }

    /// Counts a hit, unless the fault is over.
    public synchronized boolean tryHit() {
        if (!isActive()) {
            return false;
        }
        hits++;
        return true;
    }

    public synchronized int hits() {
        return hits;
    }

    /// Whether it would hit another request.
    public synchronized boolean isActive() {
        return hits < target.times() && !healed.isDone();
    }

    public void heal() {
        healed.complete(true);
    }

    /// Completes with [#heal].
    public CompletionStage<Boolean> healed() {
        return healed.minimalCompletionStage();
    }

    /// @param apis  names as in the protocol guide; empty for all
    /// @param topic only for Produce and Fetch; null for all
    /// @param times how many requests are hit at most
    public record Target(Set<String> apis, @Nullable String topic, int times) {}

    /// What happens to a request that is hit.
    public sealed interface Effect {
        /// It is not executed; the response has this error, named as in the protocol guide.
        record Fail(String error) implements Effect {}

        /// It is executed; the response is held back.
        record DelayResponse(Duration delay) implements Effect {}

        /// It is not executed; the connection is closed.
        record DropConnection() implements Effect {}

        /// It is executed; the connection is closed in place of the response.
        record LoseResponse() implements Effect {}
    }
}
