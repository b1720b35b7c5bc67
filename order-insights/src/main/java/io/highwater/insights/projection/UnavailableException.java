package io.highwater.insights.projection;

/// Thrown if no complete result is available at the moment. The message gives the reason; a retry may succeed.
public final class UnavailableException extends RuntimeException {
    public UnavailableException(String message) {
        super(message);
    }
}
