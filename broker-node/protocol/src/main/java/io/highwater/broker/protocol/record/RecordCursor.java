package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Iterates over records and checks their structure without allocating objects for them. Every produced record passes
/// through here, so the cursor reads an NIO view of the buffer: its accesses compile to plain loads, unlike those of a
/// Netty buffer.
///
/// Uncompressed records are read in place. Compressed records are read through a window that slides over the
/// decompressed stream, so their size does not matter.
///
/// Thread-safety: none.
public final class RecordCursor implements AutoCloseable {
    private static final int NULL_SIZE = -1;
    private static final int MAX_KEY_SIZE = 1024;

    private final @Nullable RecordStream stream;
    private final ByteBuffer window;
    private final boolean showsKeys;
    /// The number of bytes that precede the window.
    private long before;

    private int position;
    private int limit;
    /// The end of the current record, relative to the first record. No field of the record may extend beyond it.
    private long recordEnd;

    private long timestampDelta;
    private int offsetDelta;
    private int index = -1;
    private int start;
    private boolean hasValue;

    private ByteBuffer keyBytes;
    private int keyPosition;
    private int keySize;
    private @Nullable ByteBuffer keyCopy;

    /// Receives bytes that are valid only during the call.
    interface Sink {
        void accept(ByteBuffer bytes, int position, int size);
    }

    /// @param records the uncompressed records, starting at the reader index; left unchanged
    public RecordCursor(ByteBuf records) {
        this(records, false);
    }

    private RecordCursor(ByteBuf records, boolean showsKeys) {
        this.showsKeys = showsKeys;
        this.stream = null;
        this.window = records.nioBufferCount() == 1
                ? records.nioBuffer()
                : Unpooled.copiedBuffer(records).nioBuffer();
        this.position = window.position();
        this.limit = window.limit();
        this.keyBytes = window;
    }

    /// @param stream the source, which is read slightly ahead of the current record
    RecordCursor(RecordStream stream, boolean showsKeys) {
        this.showsKeys = showsKeys;
        this.stream = stream;
        this.window = ByteBuffer.wrap(stream.piece());
        this.keyBytes = window;
    }

    /// Creates a cursor for a stored batch with records and keys of any size. A key above 1 KiB is exposed as its
    /// SHA-256 digest, padded so that it cannot equal a shorter key. The caller must close the cursor.
    ///
    /// @throws MalformedRecordException if the compressed data has an invalid header
    public static RecordCursor of(RecordBatch batch) {
        return batch.isCompressed()
                ? new RecordCursor(
                        new RecordStream(
                                batch.compression(), batch.payload(), Long.MAX_VALUE, OutputStream.nullOutputStream()),
                        true)
                : new RecordCursor(batch.payload(), true);
    }

    /// Advances to the next record.
    ///
    /// @return false if there are no more records
    /// @throws MalformedRecordException if the record's sizes are inconsistent
    public boolean advance() {
        if (!enter()) {
            return false;
        }
        offsetDelta = readInt();
        readKey();
        hasValue = skipBytes();
        skipHeaders();
        if (at() != recordEnd) {
            throw new MalformedRecordException(
                    "A record ends at position %s but announced position %s".formatted(at(), recordEnd));
        }
        return true;
    }

    /// Reads the next record up to its timestamp; the caller skips or transfers the [#rest]. False at the end.
    boolean enter() {
        if (position == limit && !fill()) {
            return false;
        }
        index++;
        start = position;
        recordEnd = Long.MAX_VALUE;
        var size = readInt();
        if (size < 0 || (stream == null && size > limit - position)) {
            throw announced(size, (long) limit - position);
        }
        recordEnd = at() + size;
        skip(1);
        timestampDelta = readVarint(10);
        return true;
    }

    /// Returns the number of unread bytes in the current record.
    int rest() {
        return (int) (recordEnd - at());
    }

    /// Returns the zero-based index of the current record.
    int index() {
        return index;
    }

    /// Returns the current record's timestamp, relative to the batch's base timestamp.
    public long timestampDelta() {
        return timestampDelta;
    }

    /// Returns the current record's offset, relative to the batch's base offset.
    public int offsetDelta() {
        return offsetDelta;
    }

    public boolean hasKey() {
        return keySize != NULL_SIZE;
    }

    /// Whether the current record has a value; one without is a tombstone.
    public boolean hasValue() {
        return hasValue;
    }

    /// Returns the buffer that positions refer to, valid until the cursor advances. Do not change its position.
    public ByteBuffer bytes() {
        return keyBytes;
    }

    /// Returns the position of the key in [#bytes]. Undefined if the record has no key.
    public int keyPosition() {
        return keyPosition;
    }

    /// Returns the key's size in bytes, or -1 if the record has no key.
    public int keySize() {
        return keySize;
    }

    /// Returns the position of the current record's length field. Undefined for a cursor from [#of].
    public int start() {
        return start;
    }

    /// Returns the position after the current record's last byte. The restriction of [#start] applies.
    public int end() {
        return position;
    }

    @Override
    public void close() {
        if (stream != null) {
            stream.close();
        }
    }

    private void readKey() {
        keySize = readInt();
        keyPosition = position;
        if (keySize == NULL_SIZE) {
            return;
        }
        if (!showsKeys) {
            skip(keySize);
        } else if (keySize <= MAX_KEY_SIZE && rest() <= limit - position) {
            keyBytes = window;
            skip(keySize);
        } else {
            copyKey();
        }
    }

    /// Copies or hashes a key that is too long, or whose record extends beyond the window.
    private void copyKey() {
        var copy = keyCopy == null ? ByteBuffer.allocate(MAX_KEY_SIZE + 1) : keyCopy.clear();
        if (keySize <= MAX_KEY_SIZE) {
            transfer(keySize, (bytes, from, size) -> copy.put(bytes.slice(from, size)));
        } else {
            var digest = sha256();
            transfer(keySize, (bytes, from, size) -> digest.update(bytes.slice(from, size)));
            copy.put(Arrays.copyOf(digest.digest(), copy.capacity()));
        }
        keyCopy = copy;
        keyBytes = copy;
        keyPosition = 0;
        keySize = copy.position();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM has SHA-256", e);
        }
    }

    /// Passes the next `size` bytes of the current record to the sink, in chunks.
    void transfer(int size, Sink sink) {
        require(size);
        for (var left = size; left > 0; ) {
            if (position == limit && !fill()) {
                throw announced(size, size - left);
            }
            var piece = Math.min(left, limit - position);
            sink.accept(window, position, piece);
            position += piece;
            left -= piece;
        }
    }

    private void skipHeaders() {
        var count = readInt();
        require(count);
        for (var i = 0; i < count; i++) {
            skip(readInt());
            skipBytes();
        }
    }

    private boolean skipBytes() {
        var size = readInt();
        if (size == NULL_SIZE) {
            return false;
        }
        skip(size);
        return true;
    }

    void skip(int size) {
        require(size);
        var left = size;
        while (left > limit - position) {
            left -= limit - position;
            position = limit;
            if (!fill()) {
                throw announced(size, size - left);
            }
        }
        position += left;
    }

    private int readInt() {
        var value = readVarint(5);
        if ((int) value != value) {
            throw new MalformedRecordException("A varint before position %s is too large".formatted(at()));
        }
        return (int) value;
    }

    /// Reads a zigzag varint of at most `maxBytes` bytes, with a fast path for the usual single byte.
    private long readVarint(int maxBytes) {
        if (position < limit) {
            long first = window.get(position);
            if (first >= 0) {
                position++;
                return (first >>> 1) ^ -(first & 1);
            }
        }
        return readLongVarint(maxBytes);
    }

    private long readLongVarint(int maxBytes) {
        var raw = 0L;
        for (var i = 0; i < maxBytes && (position < limit || fill()); i++) {
            var next = window.get(position++);
            raw |= (next & 0x7FL) << (7 * i);
            if (next >= 0) {
                return (raw >>> 1) ^ -(raw & 1);
            }
        }
        throw new MalformedRecordException("A varint before position %s is cut off or too long".formatted(at()));
    }

    private void require(int size) {
        if (size < 0 || size > recordEnd - at()) {
            throw announced(size, recordEnd - at());
        }
    }

    private MalformedRecordException announced(int size, long left) {
        return new MalformedRecordException(
                "A record announces %s bytes at position %s but %s are left".formatted(size, at(), left));
    }

    private long at() {
        return before + position;
    }

    /// Advances the window, or returns false at the end of the stream.
    private boolean fill() {
        if (stream == null) {
            return false;
        }
        var read = stream.next();
        if (read < 0) {
            return false;
        }
        before += limit;
        position = 0;
        limit = read;
        return true;
    }
}
