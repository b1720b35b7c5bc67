package io.highwater.broker.core;

/// Signals a bug: an invariant of a state machine does not hold. The caller stops the affected partition or
/// coordinator, because a stopped replica can be repaired, and one that serves wrong data cannot.
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }
}
