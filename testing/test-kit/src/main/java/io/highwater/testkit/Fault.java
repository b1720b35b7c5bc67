package io.highwater.testkit;

import io.highwater.testkit.bridge.FaultRule;
import java.util.TreeSet;

/// A fault that [Faults] has started. Thread-safe.
public final class Fault {
    private final FaultRule rule;

    Fault(FaultRule rule) {
        this.rule = rule;
    }

    /// How many requests it has hit.
    public int hits() {
        return rule.hits();
    }

    /// Waits until it has hit `count` requests or more.
    ///
    /// @throws AssertionError after 30 s
    public void awaitHits(int count) {
        if (!ConditionPoller.until(ConditionPoller.DEFAULT, () -> hits() >= count)) {
            throw new AssertionError("Expected %s hits within %s: %s"
                    .formatted(count, ConditionPoller.text(ConditionPoller.DEFAULT), this));
        }
    }

    /// Ends it, and sends the responses that it holds back.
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
