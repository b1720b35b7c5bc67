package io.highwater.broker.server.runtime.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.share.DeadLetter;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.Header;
import io.highwater.broker.protocol.record.MalformedRecordException;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.record.RecordIterator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a record batch of dead letters, with the headers of KIP-1191.
///
/// Thread-safety: none.
final class DeadLetterBatch {
    /// The size at which a batch accepts no more records.
    static final int FULL_BYTES = 256 * 1024;

    private static final int MAX_DECOMPRESSED_BYTES = 16 * 1024 * 1024;
    /// Unpooled heap memory, left to the garbage collector, because a batch may wait for a connection that never
    /// opens.
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

    private static final String HEADER_PREFIX = "__dlq.errors.";

    private final String groupId;
    private final TopicPartition source;
    private final List<DeadLetter> letters;
    private final long timestampMs;
    private RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
    private int copies;

    /// @param count the number of leading dead letters in the batch; at least one
    /// @param copies how many of them include the content of the original record
    record Built(ByteBuf bytes, int count, int copies) {}

    /// @param letters the dead letters, in offset order
    DeadLetterBatch(String groupId, TopicPartition source, List<DeadLetter> letters, long timestampMs) {
        this.groupId = groupId;
        this.source = source;
        this.letters = letters;
        this.timestampMs = timestampMs;
    }

    Built withoutCopies() {
        addBefore(Long.MAX_VALUE);
        return build();
    }

    /// Builds the batch with the keys, values and headers of the original records that are still readable.
    /// Blocking.
    ///
    /// @param originals the log from the first dead letter, or from its start if that is later; released by this
    ///     method
    Built withCopies(FileRecords originals, long logStartOffset) {
        ByteBuf bytes = Unpooled.buffer(originals.sizeInBytes());
        try {
            originals.readInto(bytes);
        } finally {
            originals.release();
        }
        // Keep the compression: a record may fit the topic's size limit only when compressed.
        builder = new RecordBatchBuilder(new RecordBatch(bytes, 0).compression());
        addBefore(logStartOffset);
        for (RecordBatch batch : RecordBatches.of(bytes)) {
            if (nextOffset() < batch.nextOffset() && batch.isValidCrc()) {
                copyFrom(batch);
            }
            addBefore(batch.nextOffset());
        }
        return build();
    }

    private void copyFrom(RecordBatch batch) {
        try {
            RecordIterator.of(batch, MAX_DECOMPRESSED_BYTES).forEachRemaining(record -> {
                addBefore(record.offset());
                if (nextOffset() == record.offset()) {
                    add(record.key(), record.value(), record.headers());
                    copies++;
                }
            });
        } catch (MalformedRecordException _) {
            addBefore(batch.nextOffset());
        }
    }

    private void addBefore(long offset) {
        while (nextOffset() < offset) {
            add(null, null, List.of());
        }
    }

    /// Returns the offset of the next dead letter; `Long.MAX_VALUE` if the batch is complete.
    private long nextOffset() {
        return builder.recordCount() < letters.size() && builder.uncompressedSize() < FULL_BYTES
                ? letters.get(builder.recordCount()).offset()
                : Long.MAX_VALUE;
    }

    private void add(@Nullable ByteBuf key, @Nullable ByteBuf value, List<Header> own) {
        DeadLetter letter = letters.get(builder.recordCount());
        var origin = Stream.of(
                header("topic", source.topic()),
                header("partition", source.partition()),
                header("offset", letter.offset()),
                header("group", groupId),
                header("delivery.count", letter.deliveryCount()),
                header(
                        "message",
                        letter.isRejected()
                                ? "Offset rejected by client."
                                : "Offset delivery count exceeded the threshold."));
        var kept = own.stream().filter(header -> !header.key().startsWith(HEADER_PREFIX));
        builder.append(timestampMs, key, value, Stream.concat(kept, origin).toList());
    }

    private static Header header(String name, Object value) {
        return new Header(
                HEADER_PREFIX + name, Unpooled.wrappedBuffer(value.toString().getBytes(UTF_8)));
    }

    private Built build() {
        return new Built(builder.build(HEAP), builder.recordCount(), copies);
    }
}
