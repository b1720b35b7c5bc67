package io.highwater.saga.engine;

/// The kinds of steps. The first three must appear in this order; local steps and waits may appear anywhere.
public enum StepKind {
    COMPENSATABLE,
    PIVOT,
    RETRIABLE,
    LOCAL,
    WAIT;

    public boolean sendsCommand() {
        return this != LOCAL && this != WAIT;
    }

    /// Whether a saga that has begun such a step can no longer be cancelled.
    boolean decides() {
        return this == PIVOT || this == RETRIABLE;
    }
}
