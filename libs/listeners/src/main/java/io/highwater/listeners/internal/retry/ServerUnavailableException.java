package io.highwater.listeners.internal.retry;

/// Signals that a record cannot be decoded yet, because a required server does not respond.
@SuppressWarnings("serial")
public final class ServerUnavailableException extends RuntimeException {
    public ServerUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
