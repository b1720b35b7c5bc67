package io.highwater.broker.protocol.wire;

/// Signals an attempt to write a message in a version that cannot carry a field that is set. This is a bug in the
/// broker, not in the peer.
public final class UnsupportedFieldException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnsupportedFieldException(String message) {
        super(message);
    }

    /// Creates the exception for a field that is set but does not exist in this version.
    public static UnsupportedFieldException absent(String field, short version) {
        return new UnsupportedFieldException("Version %s has no %s, which is set".formatted(version, field));
    }

    /// Creates the exception for a null field that is not nullable in this version.
    public static UnsupportedFieldException unexpectedNull(String field, short version) {
        return new UnsupportedFieldException("%s may not be null in version %s".formatted(field, version));
    }

    /// Creates the exception for a message that does not exist in this version.
    public static UnsupportedFieldException version(String message, short version) {
        return new UnsupportedFieldException("%s has no version %s".formatted(message, version));
    }
}
