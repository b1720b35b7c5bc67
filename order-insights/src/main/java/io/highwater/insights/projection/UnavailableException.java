package io.highwater.insights.projection;

/// There is no complete answer at the moment. The message says why; asking again may help.
public final class UnavailableException extends RuntimeException {
    public UnavailableException(String message) {
        super(message);
    }
}
