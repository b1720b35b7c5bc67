package io.highwater.outbox;

/// Thrown for a received record that can never be decoded. The consumer sends it to the dead letter topic.
public final class UndecodableMessageException extends RuntimeException {
    public UndecodableMessageException(String message) {
        super(message);
    }

    public UndecodableMessageException(String message, Throwable cause) {
        super(message, cause);
    }
}
