package io.highwater.broker.server.api;

/// Thrown for a request that cannot even get an error response, such as one with a malformed header or body. The broker
/// logs one line and closes the connection.
public final class RefusedRequestException extends RuntimeException {
    public RefusedRequestException(String message) {
        super(message);
    }

    public RefusedRequestException(String message, Throwable cause) {
        super(message, cause);
    }
}
