package io.highwater.testkit;

import io.highwater.testkit.internal.bridge.FaultRule;
import java.util.TreeSet;

/// A fault that was injected through [Faults]. Thread-safe.
public final class Fault {
    private final FaultRule rule;

    Fault(FaultRule rule) {
        this.rule = rule;
    }

    /// Returns the number of requests that the fault has affected.
    public int hits() {
        return rule.hits();
    }

    /// Waits until the fault has affected at least `count` requests.
    ///
    /// @throws AssertionError after 30 s
    public void awaitHits(int count) {
        if (!ConditionPoller.until(ConditionPoller.DEFAULT, () -> hits() >= count)) {
            throw new AssertionError("Expected %s hits within %s: %s"
                    .formatted(count, ConditionPoller.text(ConditionPoller.DEFAULT), this));
        }
    }

    /// Ends the fault, and sends any responses that it is delaying.
    public void heal() {
        rule.heal();
    }

    boolean isHealed() {
        return rule.healed().toCompletableFuture().isDone();
    }

    boolean isActive() {
        return rule.isActive();
    }

    @Override
    public String toString() {
        var target = rule.target();
        var apis = target.apis().isEmpty() ? "every request" : String.join(" and ", new TreeSet<>(target.apis()));
        var topic = target.topic() == null ? "" : " of topic '%s'".formatted(target.topic());
        return "%s on %s%s, %s hits".formatted(rule.effect(), apis, topic, hits());
    }
}
