package io.highwater.outbox.schema;

/// A start that cannot succeed until somebody changes the set-up. Its message is one sentence that says what to do,
/// and Spring Boot prints it without a stack trace.
public final class SetupException extends RuntimeException {
    public SetupException(String message) {
        super(message);
    }

    public SetupException(String message, Throwable cause) {
        super(message, cause);
    }
}
