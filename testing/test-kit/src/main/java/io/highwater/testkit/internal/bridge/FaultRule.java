package io.highwater.testkit.internal.bridge;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The target requests, the effect and the hit count of a fault. Thread-safe.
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

    /// Counts a hit and returns true, unless the fault has ended.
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

    /// Returns whether the fault still applies to requests.
    public synchronized boolean isActive() {
        return hits < target.times() && !healed.isDone();
    }

    public void heal() {
        healed.complete(true);
    }

    /// Returns a stage that completes when [#heal] is called.
    public CompletionStage<Boolean> healed() {
        return healed.minimalCompletionStage();
    }

    /// @param apis  API names from Kafka's protocol guide; empty for all APIs
    /// @param topic the topic of Produce and Fetch requests; null for all topics
    /// @param times the maximum number of affected requests
    public record Target(Set<String> apis, @Nullable String topic, int times) {}

    /// The effect of a fault on a request.
    public sealed interface Effect {
        /// Responds with this error, named as in the protocol guide, without executing the request.
        record Fail(String error) implements Effect {}

        /// Executes the request, and delays the response.
        record DelayResponse(Duration delay) implements Effect {}

        /// Closes the connection without executing the request.
        record DropConnection() implements Effect {}

        /// Executes the request, and closes the connection instead of responding.
        record LoseResponse() implements Effect {}
    }
}
