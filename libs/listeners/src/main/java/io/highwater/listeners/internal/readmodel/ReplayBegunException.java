package io.highwater.listeners.internal.readmodel;

/// Ends a handler's transaction because its read model is being cleared, or has been since the records were fetched.
@SuppressWarnings("serial")
public final class ReplayBegunException extends RuntimeException {
    ReplayBegunException(String group) {
        super("the reset of the read model " + group);
    }
}
