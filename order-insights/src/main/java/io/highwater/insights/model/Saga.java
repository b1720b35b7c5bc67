package io.highwater.insights.model;

import java.time.Duration;

/// The placement of an order, joined with its ending.
public record Saga(Fact.Placement placement, Fact.Ending ending) {
    /// Returns the time from placement to ending, or 0 if clock skew makes it negative.
    public long durationMs() {
        return Math.max(0, Duration.between(placement.at(), ending.at()).toMillis());
    }
}
