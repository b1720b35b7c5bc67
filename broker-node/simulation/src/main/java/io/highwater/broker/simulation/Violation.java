package io.highwater.broker.simulation;

import org.jspecify.annotations.Nullable;

/// Thrown when an invariant of the simulation is violated.
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    Violation(String message) {
        super(message);
    }

    Violation(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
