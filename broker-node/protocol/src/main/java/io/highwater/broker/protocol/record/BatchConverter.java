package io.highwater.broker.protocol.record;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.BatchValidation.Invalid;
import io.highwater.broker.protocol.record.BatchValidation.TooLarge;
import io.highwater.broker.protocol.record.BatchValidation.Valid;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/// Recompresses a produced batch with another codec. The records are converted and validated in chunks, so memory never
/// holds all decompressed records, nor a result larger than allowed.
///
/// Only the codec, the length and the checksum in the header change. Offsets, timestamps, record headers, producer and
/// sequence remain those of the original batch.
public final class BatchConverter {
    private BatchConverter() {}

    /// Validates like [BatchValidator#validate], but a valid result is a new batch in a direct buffer that the
    /// caller must release.
    ///
    /// Takes milliseconds for large batches, so it must not run on a shard.
    ///
    /// @param maxSize the maximum size of the converted batch, in bytes; a larger one is rejected
    public static BatchValidation convert(
            ByteBuf produced, BatchRules rules, TargetCompression target, int maxSize, ByteBufAllocator allocator) {
        var invalid = BatchValidator.checkOutside(produced);
        if (invalid != null) {
            return invalid;
        }
        var source = new RecordBatch(produced, produced.readerIndex());
        var out = allocator.directBuffer(Math.min(source.sizeInBytes(), Math.max(RecordBatch.HEADER_SIZE, maxSize)));
        var keep = false;
        try {
            out.writeZero(RecordBatch.HEADER_SIZE);
            var sink = new Sink(out, maxSize);
            var refusal = reencode(source, rules, target, sink);
            if (refusal != null) {
                return refusal;
            }
            if (sink.isFull) {
                return Invalid.batch(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "The record batch, stored with the topic's compression.type %s, exceeds max.message.bytes of %s"
                                .formatted(target.codec().configName(), maxSize));
            }
            out.setBytes(0, produced, source.position(), RecordBatch.HEADER_SIZE);
            var converted = new RecordBatch(out, 0);
            converted.setEncoding(target.codec(), out.readableBytes());
            keep = true;
            return new Valid(converted);
        } catch (DecompressedTooLargeException e) {
            return new TooLarge(e.limit());
        } catch (MalformedRecordException e) {
            return Invalid.batch(ErrorCode.CORRUPT_MESSAGE, String.valueOf(e.getMessage()));
        } finally {
            if (!keep) {
                out.release();
            }
        }
    }

    private static @Nullable Invalid reencode(
            RecordBatch source, BatchRules rules, TargetCompression target, Sink sink) {
        try (var compressing = Codecs.compressing(target.codec(), target.level(), sink);
                var stream = new RecordStream(
                        source.compression(), source.payload(), rules.maxDecompressed(), compressing)) {
            return BatchValidator.checkRecords(source, new RecordCursor(stream, false), rules);
        } catch (IOException e) {
            throw new IllegalStateException("Cannot compress %s with %s".formatted(source, target), e);
        }
    }

    /// An output stream that discards all further writes once one would exceed the maximum size.
    private static final class Sink extends OutputStream {
        private final ByteBufOutputStream out;
        private final int maxSize;
        private boolean isFull;

        Sink(ByteBuf out, int maxSize) {
            this.out = new ByteBufOutputStream(out);
            this.maxSize = maxSize;
        }

        @Override
        public void write(int value) throws IOException {
            if (hasRoom(1)) {
                out.write(value);
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int size) throws IOException {
            if (hasRoom(size)) {
                out.write(bytes, offset, size);
            }
        }

        private boolean hasRoom(int size) {
            isFull |= size > maxSize - out.buffer().readableBytes();
            return !isFull;
        }
    }
}
