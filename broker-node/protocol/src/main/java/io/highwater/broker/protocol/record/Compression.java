package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/// The compression codec of a record batch. Each codec's library is loaded when the first batch needs it, because a
/// broker that only forwards batches needs none.
public enum Compression {
    NONE(0, "none", 0),
    GZIP(1, "gzip", -1),
    SNAPPY(2, "snappy", 0),
    LZ4(3, "lz4", 9),
    ZSTD(4, "zstd", 3);

    /// The default limit for a batch's decompressed records, in bytes. It is far above what a client's `batch.size`
    /// produces, and far below the memory of a small broker.
    public static final int DEFAULT_MAX_DECOMPRESSED = 64 * 1024 * 1024;

    private static final int CHUNK = 16 * 1024;
    private static final Compression[] BY_ID = values();

    private final int id;
    private final String configName;
    private final int defaultLevel;

    Compression(int id, String configName, int defaultLevel) {
        this.id = id;
        this.configName = configName;
        this.defaultLevel = defaultLevel;
    }

    /// @throws MalformedRecordException if no codec has this id
    public static Compression of(int id) {
        if (!isKnown(id)) {
            throw new MalformedRecordException("There is no compression type " + id);
        }
        return BY_ID[id];
    }

    /// Returns the codec for a value of `compression.type`, if any.
    public static Optional<Compression> named(String configName) {
        return Arrays.stream(BY_ID)
                .filter(codec -> codec.configName.equals(configName))
                .findFirst();
    }

    static boolean isKnown(int id) {
        return id >= 0 && id < BY_ID.length;
    }

    /// Returns the codec's id in the batch attributes.
    public int id() {
        return id;
    }

    /// Returns the codec's name in `compression.type`.
    public String configName() {
        return configName;
    }

    /// Returns the default compression level, or 0 for a codec without levels.
    public int defaultLevel() {
        return defaultLevel;
    }

    /// Compresses the readable bytes of `source` and appends them to `target`. Leaves `source` unchanged.
    public void compress(ByteBuf source, ByteBuf target) {
        if (this == NONE) {
            target.writeBytes(source, source.readerIndex(), source.readableBytes());
            return;
        }
        try (var out = Codecs.compressing(this, defaultLevel, new ByteBufOutputStream(target))) {
            source.getBytes(source.readerIndex(), out, source.readableBytes());
        } catch (IOException e) {
            throw new IllegalStateException(
                    "Cannot compress " + source.readableBytes() + " bytes with " + configName, e);
        }
    }

    /// Decompresses the readable bytes of `source` into a heap buffer. Leaves `source` unchanged.
    ///
    /// @param maxSize the maximum size of the result, in bytes
    /// @throws DecompressedTooLargeException if the result would be larger
    /// @throws MalformedRecordException if the bytes are corrupt
    public ByteBuf decompress(ByteBuf source, int maxSize) {
        var result = Unpooled.buffer((int) Math.min(maxSize, 4L * source.readableBytes() + CHUNK));
        try (var in = Codecs.decompressing(this, source.duplicate(), maxSize)) {
            copy(in, result, maxSize);
            return result;
        } catch (IOException | RuntimeException e) {
            if (e instanceof MalformedRecordException malformed) {
                throw malformed;
            }
            throw new MalformedRecordException("Cannot decompress records with " + configName, e);
        }
    }

    private void copy(InputStream in, ByteBuf result, int maxSize) throws IOException {
        while (result.writeBytes(in, CHUNK) > 0) {
            if (result.readableBytes() > maxSize) {
                throw new DecompressedTooLargeException(this, maxSize);
            }
        }
    }
}
