package io.highwater.broker.protocol.record;

/// A topic's requirements for produced records, beyond being well-formed.
///
/// @param keysRequired whether each record needs a key, as on compacted topics
/// @param earliestTimestamp the smallest record timestamp that is accepted, in milliseconds
/// @param latestTimestamp the largest record timestamp that is accepted, in milliseconds
/// @param maxDecompressed the maximum size of the decompressed records, in bytes
public record BatchRules(boolean keysRequired, long earliestTimestamp, long latestTimestamp, long maxDecompressed) {
    /// Rules that only limit the decompressed size.
    public static final BatchRules NONE =
            new BatchRules(false, Long.MIN_VALUE, Long.MAX_VALUE, Compression.DEFAULT_MAX_DECOMPRESSED);

    public BatchRules withMaxDecompressed(long size) {
        return new BatchRules(keysRequired, earliestTimestamp, latestTimestamp, size);
    }

    boolean accepts(long timestamp) {
        return timestamp == RecordBatch.NO_TIMESTAMP
                || (timestamp >= earliestTimestamp && timestamp <= latestTimestamp);
    }
}
