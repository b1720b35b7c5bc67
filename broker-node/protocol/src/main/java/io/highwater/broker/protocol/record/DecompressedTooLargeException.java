package io.highwater.broker.protocol.record;

/// Signals that decompression was aborted because the output exceeds the limit. The full size is unknown.
public final class DecompressedTooLargeException extends MalformedRecordException {
    private static final long serialVersionUID = 1L;

    private final long limit;

    DecompressedTooLargeException(Compression codec, long limit) {
        super("Records decompressed with %s take more than %s bytes".formatted(codec.configName(), limit));
        this.limit = limit;
    }

    /// Returns the exceeded limit, in bytes.
    long limit() {
        return limit;
    }
}
