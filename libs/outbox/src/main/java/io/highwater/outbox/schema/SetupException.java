package io.highwater.outbox.schema;

/// Thrown when startup cannot succeed until the setup is changed. The message is one sentence that names the remedy,
/// and Spring Boot prints it without a stack trace.
public final class SetupException extends RuntimeException {
    public SetupException(String message) {
        super(message);
    }

    public SetupException(String message, Throwable cause) {
        super(message, cause);
    }
}
