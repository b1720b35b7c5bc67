package io.highwater.broker.log.producer;

import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.ControlRecordType;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The commit or abort marker in the record of a control batch.
///
/// @param commits whether the transaction is committed
/// @param coordinatorEpoch the epoch of the coordinator that wrote the marker, -1 if the record has none
public record TransactionMarker(boolean commits, int coordinatorEpoch) {
    private static final short VERSION = 0;
    private static final int VALUE_SIZE = Short.BYTES + Integer.BYTES;

    /// Builds the control batch that ends a producer's transaction with this marker. The caller releases it.
    public ByteBuf batch(ProducerIdAndEpoch producer, long nowMs) {
        var type = commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        var value = ByteBuffer.allocate(VALUE_SIZE).putShort(VERSION).putInt(coordinatorEpoch);
        return new RecordBatchBuilder(Compression.NONE)
                .producer(producer.id(), producer.epoch(), RecordBatch.NO_SEQUENCE)
                .transactional()
                .control()
                .append(nowMs, ByteBufUtil.getBytes(type.key()), value.array())
                .build(ByteBufAllocator.DEFAULT);
    }

    /// Reads the marker from a complete control batch. Returns empty for another type of control record, or if
    /// compaction has removed the marker because its transaction had no records left.
    ///
    /// @throws io.highwater.broker.protocol.record.MalformedRecordException if the record is unreadable
    public static Optional<TransactionMarker> of(RecordBatch batch) {
        var records = batch.records();
        if (!records.hasNext()) {
            return Optional.empty();
        }
        var record = records.next();
        var key = record.key();
        if (key == null) {
            return Optional.empty();
        }
        var type = ControlRecordType.ofKey(key).orElse(null);
        if (type != ControlRecordType.ABORT && type != ControlRecordType.COMMIT) {
            return Optional.empty();
        }
        var value = record.value();
        var epoch = value == null || value.readableBytes() < VALUE_SIZE
                ? -1
                : value.getInt(value.readerIndex() + Short.BYTES);
        return Optional.of(new TransactionMarker(type == ControlRecordType.COMMIT, epoch));
    }
}
