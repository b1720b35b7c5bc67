package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import io.highwater.broker.log.SegmentRange;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.runtime.partition.RemoteTier;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.store.StoreException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The objects of one partition in the object store.
///
/// ```
/// manifest
/// abandoned.txt                         see AbandonedSegments
/// <base offset>-<revision>.log          the batches, as on the disk
/// <base offset>-<revision>.chunks       a RemoteIndex
/// <base offset>-<revision>.prehistory   the state for a replica that starts after the segment
/// ```
///
/// Thread-safety: any thread. All methods except [#key] block, and may throw [StoreException].
///
/// @param scratch opens a file for a download
record RemoteLog(ObjectStore store, String folder, Supplier<LogFile> scratch) {
    private static final String MANIFEST = "manifest";
    private static final String INDEX = ".chunks";

    /// @param version the object store's version of the manifest object
    record Versioned(Manifest manifest, String version) {}

    Versioned load() {
        return store.get(folder + MANIFEST)
                .map(stored -> new Versioned(
                        Envelope.open(stored.content())
                                .map(Manifest::read)
                                .orElseThrow(() -> new DamagedObjectException(
                                        "%s in %s is damaged; restore it, or delete its folder to give up the history"
                                                .formatted(folder + MANIFEST, store))),
                        stored.version()))
                .orElse(new Versioned(Manifest.NONE, ObjectStore.ABSENT));
    }

    Versioned publish(Manifest manifest, String replacedVersion) {
        return store.replace(folder + MANIFEST, replacedVersion, Envelope.seal(manifest::write))
                .map(version -> new Versioned(manifest, version))
                .orElseThrow(() -> new StoreException(
                        "another node writes the manifest; if this lasts, give copies of this cluster a prefix"
                                + " of their own"));
    }

    RemoteLogSegmentMetadata upload(SegmentRange range, long revision, long nowMs) {
        RemoteIndex index = RemoteIndex.of(range);
        long max = index.maxTimestamp();
        // As in the local log, ignore a future timestamp, which would retain the segment forever.
        long newestMs = max < 0 || max > nowMs ? range.lastAppendMs() : max;
        int size = range.records().sizeInBytes();
        var segment = new RemoteLogSegmentMetadata(
                range.baseOffset(), range.endOffset(), revision, range.lastEpoch(), size, max, newestMs);
        // Small objects first: a store that rejects a large body may close the connection without an error message.
        store.put(key(segment) + INDEX, ObjectStore.Content.of(Envelope.seal(index::write)));
        store.put(
                key(segment) + RemoteLogAuxState.SUFFIX,
                ObjectStore.Content.of(range.auxState().toBytes()));
        store.put(key(segment) + SegmentNames.LOG, new ObjectStore.Content(size, range.records()::stream));
        return segment;
    }

    /// Whether the records of the segment with this [#key] exist. They are uploaded last.
    boolean exists(String key) {
        return store.read(key + SegmentNames.LOG, 0, 1, (_, _) -> {});
    }

    /// Whether the segment contains the batch. Downloads only a header for the last batch, and a block for any
    /// other.
    ///
    /// @throws DamagedObjectException if the objects are too damaged to compare
    boolean has(RemoteLogSegmentMetadata segment, BatchHeader batch) {
        return endsWith(segment, batch)
                || batchAt(segment, batch.nextOffset() - 1).map(batch::equals).orElse(true);
    }

    private boolean endsWith(RemoteLogSegmentMetadata segment, BatchHeader batch) {
        int position = segment.sizeInBytes() - batch.sizeInBytes();
        ByteBuf header = Unpooled.wrappedBuffer(new byte[RecordBatch.HEADER_SIZE]);
        return batch.nextOffset() == segment.endOffset()
                && position >= 0
                && store.read(
                        key(segment) + SegmentNames.LOG,
                        position,
                        header.capacity(),
                        (piece, at) -> header.setBytes((int) at, piece))
                && BatchHeader.of(new RecordBatch(header, 0)).equals(batch);
    }

    /// Downloads the header of the batch at an offset; see [BatchHeader#at].
    Optional<BatchHeader> batchAt(RemoteLogSegmentMetadata segment, long offset) {
        try (Chunk chunk = download(segment, index(segment).slice(offset, 0))) {
            return chunk.read(offset, 1, Long.MAX_VALUE) instanceof RemoteTier.Read.Found(var records, var _)
                    ? BatchHeader.at(offset, records)
                    : Optional.empty();
        } catch (DirectoryFaultException e) {
            // The download file may be on another disk than the partition, which must not be failed for it.
            throw new StoreException("cannot download records to compare them: " + e.getMessage());
        }
    }

    /// Deletes the segment with this [#key], records first: a sweep could not identify them without their index.
    void delete(String key) {
        Stream.of(SegmentNames.LOG, RemoteLogAuxState.SUFFIX, INDEX).forEach(suffix -> store.delete(key + suffix));
    }

    /// Reads [#auxState] for a leader, and removes its producers, also from the store for the followers. A restored
    /// controller reissues producer ids, so the new producers' batches would be mistaken for duplicates.
    RemoteLogAuxState adopt(RemoteLogSegmentMetadata segment) {
        RemoteLogAuxState epochs = auxState(segment).withoutProducers();
        store.put(key(segment) + RemoteLogAuxState.SUFFIX, ObjectStore.Content.of(epochs.toBytes()));
        return epochs;
    }

    RemoteLogAuxState auxState(RemoteLogSegmentMetadata segment) {
        return store.get(key(segment) + RemoteLogAuxState.SUFFIX)
                .flatMap(stored -> RemoteLogAuxState.of(stored.content()))
                .filter(auxState -> auxState.offset() == segment.endOffset())
                .orElseThrow(() -> new DamagedObjectException(
                        "%s in %s is damaged or missing; restore it, or wait for the next upload"
                                .formatted(key(segment) + RemoteLogAuxState.SUFFIX, store)));
    }

    /// Downloads a segment's index; empty if it is corrupt or missing.
    Optional<RemoteIndex> index(String key) {
        return store.get(key + INDEX)
                .flatMap(stored -> Envelope.open(stored.content()))
                .map(RemoteIndex::read);
    }

    RemoteIndex index(RemoteLogSegmentMetadata segment) {
        return index(key(segment))
                .filter(index -> index.endOffset() == segment.endOffset())
                .orElseThrow(() -> damaged(key(segment) + INDEX, segment.endOffset()));
    }

    /// Downloads blocks as a chunk, which the caller must close. It is shorter if a later block is corrupt.
    Chunk download(RemoteLogSegmentMetadata segment, RemoteIndex blocks) {
        String key = key(segment) + SegmentNames.LOG;
        LogFile file = scratch.get();
        FileRecords records = FileRecords.owning(file, blocks.sizeInBytes());
        try {
            boolean isWhole = store.read(
                    key,
                    blocks.position(),
                    blocks.sizeInBytes(),
                    (piece, position) -> file.write(Unpooled.wrappedBuffer(piece), position));
            if (isWhole && blocks.matches(records)) {
                return Chunk.of(blocks, records);
            }
            if (blocks.entries().size() == 1) {
                throw damaged(key, isWhole ? blocks.endOffset() : segment.endOffset());
            }
        } finally {
            records.release();
        }
        return download(segment, blocks.slice(blocks.baseOffset(), blocks.sizeInBytes() / 2));
    }

    /// Returns the common key prefix of a segment's objects.
    String key(RemoteLogSegmentMetadata segment) {
        return folder + SegmentNames.name(segment.baseOffset(), "-" + segment.revision());
    }

    private DamagedObjectException damaged(String key, long endOffset) {
        return new DamagedObjectException(
                "%s in %s is damaged or missing; restore it, or let its readers go on at offset %s"
                        .formatted(key, store, endOffset));
    }
}
