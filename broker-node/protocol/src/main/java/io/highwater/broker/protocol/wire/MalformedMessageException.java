package io.highwater.broker.protocol.wire;

/// Signals that received bytes are not a valid message. The connection that sent them must be closed.
public final class MalformedMessageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MalformedMessageException(String message) {
        super(message);
    }

    static MalformedMessageException tooShort(String kind, int position, long announced, int available) {
        return new MalformedMessageException(
                "%s at position %s announces %s bytes but %s are left".formatted(kind, position, announced, available));
    }

    static MalformedMessageException unexpectedNull(String kind, int position) {
        return new MalformedMessageException("%s at position %s is null and may not be".formatted(kind, position));
    }
}
