package io.highwater.relay.forwarding;

/// Signals that the batch in flight cannot be completed with this producer. The next run rereads its rows. Deliberately
/// not a Connect exception, because the engine would skip the batch after a `RetriableException`.
public final class ForwardingFailedException extends RuntimeException {
    public ForwardingFailedException(String message, Throwable cause) {
        super(message, cause);
    }

    public ForwardingFailedException(String message) {
        super(message);
    }
}
