package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.core.raft.RaftLog.VotersAt;
import io.highwater.broker.log.FetchResult;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.metadata.FeatureLevelRecord;
import io.highwater.broker.protocol.record.MalformedRecordException;
import io.highwater.broker.protocol.record.Record;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.record.RecordIterator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Replays the metadata log into the image that handlers read.
public final class MetadataLoader {
    private static final int CHUNK_BYTES = 4 * 1024 * 1024;

    private MetadataLoader() {}

    /// The result of replaying the log up to an offset.
    ///
    /// @param nextOffset the offset after the last replayed record
    /// @param voters the voter sets encountered during the replay
    public record Folded(MetadataImage image, long nextOffset, List<VotersAt> voters) {}

    /// Replays the latest snapshot and the log after it, up to the log end or the first corrupt batch. Blocking;
    /// must be called before any shard accesses the log.
    public static Folded all(PartitionLog log, Snapshots snapshots) {
        Folded folded = snapshot(snapshots);
        List<RecordBatch> next = soundBatches(log, folded.nextOffset());
        while (!next.isEmpty()) {
            folded = apply(folded, next);
            next = soundBatches(log, folded.nextOffset());
        }
        return folded;
    }

    /// Reads the next batches from an offset, stopping at the first corrupt one.
    static List<RecordBatch> soundBatches(PartitionLog log, long offset) {
        var sound = new ArrayList<RecordBatch>();
        try {
            for (RecordBatch batch : read(log, offset, log.nextOffset())) {
                if (!batch.isValidCrc()) {
                    return sound;
                }
                sound.add(batch);
            }
        } catch (CorruptBatchException | MalformedRecordException _) {
            // The batch length is invalid, so no later batch can be located.
            return sound;
        }
        return sound;
    }

    /// Replays the latest snapshot. Blocking.
    public static Folded snapshot(Snapshots snapshots) {
        Snapshots.Content content = snapshots.read();
        long offset = snapshots.newest().offset();
        return new Folded(
                MetadataImage.EMPTY.apply(content.records()),
                offset,
                content.voters().isEmpty() ? List.of() : List.of(new VotersAt(offset - 1, content.voters())));
    }

    /// Continues a replay with the complete batches below `end`.
    public static Folded more(Folded before, PartitionLog log, long end) {
        Folded folded = before;
        RecordBatches next = read(log, folded.nextOffset(), end);
        while (next.validBytes() > 0) {
            folded = apply(folded, next);
            next = read(log, folded.nextOffset(), end);
        }
        return folded;
    }

    private static Folded apply(Folded before, Iterable<RecordBatch> batches) {
        long offset = before.nextOffset();
        var records = new ArrayList<MetadataRecord>();
        var voters = new ArrayList<>(before.voters());
        for (RecordBatch batch : batches) {
            read(batch, records);
            QuorumRecords.voters(batch).ifPresent(voters::add);
            offset = batch.nextOffset();
        }
        return new Folded(before.image().apply(records), offset, voters);
    }

    private static RecordBatches read(PartitionLog log, long offset, long end) {
        return RecordBatches.of(
                offset < end
                                && log.read(offset, CHUNK_BYTES, true, end)
                                        instanceof FetchResult.FetchData(FileRecords chunk)
                        ? bytes(chunk)
                        : Unpooled.EMPTY_BUFFER);
    }

    private static ByteBuf bytes(FileRecords chunk) {
        ByteBuf bytes = Unpooled.buffer(chunk.sizeInBytes());
        try {
            chunk.readInto(bytes);
        } finally {
            chunk.release();
        }
        return bytes;
    }

    /// Adds the metadata records of a batch to `into`; a control batch has none.
    static void read(RecordBatch batch, List<MetadataRecord> into) {
        if (batch.isControl()) {
            return;
        }
        for (var records = RecordIterator.of(batch); records.hasNext(); ) {
            Record next = records.next();
            ByteBuf value = next.value();
            if (value != null) {
                MetadataRecord record = MetadataRecordCodec.read(value);
                requireKnownVersion(record);
                into.add(record);
            }
        }
    }

    /// Rejects an unsupported metadata version, because the records after it may be of unknown types.
    private static void requireKnownVersion(MetadataRecord record) {
        if (record.message() instanceof FeatureLevelRecord feature
                && feature.name().equals(Features.METADATA)
                && feature.featureLevel() > Features.METADATA_VERSION) {
            Features.obstacle(Map.of(feature.name(), feature.featureLevel())).ifPresent(obstacle -> {
                throw new UnsupportedMetadataException(obstacle);
            });
        }
    }
}
