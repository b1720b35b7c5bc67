package io.highwater.saga.engine;

/// The progress of one step.
public enum StepStatus {
    /// The step has not begun, and its command was never sent.
    PENDING(false),
    IN_FLIGHT(true),
    /// No reply arrived in time. The action may have taken effect, or may still do so.
    UNKNOWN(true),
    SUCCEEDED(true),
    /// The step was refused and had no effect, so there is nothing to undo.
    REFUSED(false),
    /// An operator skipped the step without a reply. The action may have taken effect before its withdrawal.
    SKIPPED(true),
    COMPENSATING(true),
    COMPENSATED(false),
    /// An operator resolved the step manually, so there is nothing to undo.
    SETTLED(false),
    /// The step's condition was not met, or its `ForEach` list was empty.
    OMITTED(false),
    /// The step is a wait that has begun.
    WAITING(false),
    /// The saga has left a wait without its message, or a local step whose code has not succeeded.
    ABANDONED(false);

    private final boolean leavesTraces;

    StepStatus(boolean leavesTraces) {
        this.leavesTraces = leavesTraces;
    }

    /// Whether a failing saga has to compensate a step with this status.
    boolean leavesTraces() {
        return leavesTraces;
    }
}
