package io.highwater.insights.model;

import java.time.Duration;

/// Both ends of an order.
public record Saga(Fact.Placement placement, Fact.Ending ending) {
    /// Never negative, although two clocks may be involved.
    public long durationMs() {
        return Math.max(0, Duration.between(placement.at(), ending.at()).toMillis());
    }
}
