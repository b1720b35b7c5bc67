package io.highwater.broker.protocol.record;

import java.util.Optional;

/// A topic's compression setting: `compression.type` and the codec's level.
///
/// @param codec the codec with which every batch is stored
/// @param level the level of gzip (1 to 9, -1 for its default), lz4 (1 to 17) or zstd (-131072 to 22); the other codecs
///     have none
/// @param keepsProducers whether the producer's codec is kept, in which case `codec` and `level` are ignored
public record TargetCompression(Compression codec, int level, boolean keepsProducers) {
    /// Stores batches with the producer's codec.
    public static final TargetCompression PRODUCER = new TargetCompression(Compression.NONE, 0, true);

    /// Returns the setting that stores every batch with this codec, at its default level.
    public static TargetCompression of(Compression codec) {
        return new TargetCompression(codec, codec.defaultLevel(), false);
    }

    /// Parses a value of `compression.type`, or returns empty if it is invalid.
    ///
    /// @param level the compression level, for codecs that have one
    public static Optional<TargetCompression> of(String compressionType, int level) {
        return switch (compressionType) {
            case "producer" -> Optional.of(PRODUCER);
            case "uncompressed" -> Optional.of(of(Compression.NONE));
            default -> Compression.named(compressionType).map(codec -> new TargetCompression(codec, level, false));
        };
    }

    /// Whether a batch that arrives with this codec must be recompressed.
    public boolean changes(int codecId) {
        return !keepsProducers && codec.id() != codecId;
    }
}
