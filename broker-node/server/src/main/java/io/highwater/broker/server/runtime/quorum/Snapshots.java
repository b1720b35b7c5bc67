package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskEntry;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.record.RecordBatches;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The snapshots of the metadata log, in Kafka's file format. Each holds the records that rebuild the image at its end
/// offset. Only the latest is kept.
///
/// Thread-safety: one thread writes; [#newest] may be called from any.
public final class Snapshots {
    private static final String SUFFIX = ".checkpoint";
    private static final String PART_SUFFIX = ".part";
    private static final Pattern NAME = Pattern.compile("(\\d{20})-(\\d{10})\\.checkpoint");
    private static final int RECORDS_PER_BATCH = 1_000;

    private final Disk disk;
    private final Path directory;
    private volatile LogPosition newest;

    /// Finds the latest snapshot in the directory. Blocking.
    public Snapshots(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.newest = disk.list(directory).stream()
                .map(DiskEntry::name)
                .flatMap(name -> position(name).stream())
                .max(Comparator.comparingLong(LogPosition::offset))
                .orElse(new LogPosition(0, 0));
    }

    private static Optional<LogPosition> position(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches()
                ? Optional.of(new LogPosition(Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    private Path file(LogPosition snapshot) {
        return directory.resolve(Digits.of(snapshot.offset(), 20) + "-" + Digits.of(snapshot.epoch(), 10) + SUFFIX);
    }

    private Path part(LogPosition snapshot) {
        Path file = file(snapshot);
        return file.resolveSibling(file.getFileName() + PART_SUFFIX);
    }

    /// Returns the end position of the latest snapshot; offset 0 if there is none.
    public LogPosition newest() {
        return newest;
    }

    Optional<Path> newestFile() {
        return newest.offset() == 0 ? Optional.empty() : Optional.of(file(newest));
    }

    /// Writes a snapshot, and returns when it is durable. Blocking. It takes effect with [#adopt].
    ///
    /// @param records the records that rebuild the image
    public void write(LogPosition snapshot, VoterSet voters, List<MetadataRecord> records, long nowMs) {
        ByteBuf content = Unpooled.buffer();
        long offset = append(content, QuorumRecords.snapshotHeader(voters, nowMs, nowMs), snapshot.epoch());
        for (int from = 0; from < records.size(); from += RECORDS_PER_BATCH) {
            var batch = new RecordBatchBuilder(Compression.NONE).baseOffset(offset);
            records.subList(from, Math.min(records.size(), from + RECORDS_PER_BATCH))
                    .forEach(record -> batch.append(nowMs, null, MetadataRecordCodec.bytes(record)));
            offset += append(content, batch, snapshot.epoch());
        }
        append(content, QuorumRecords.snapshotFooter(offset, nowMs), snapshot.epoch());
        var bytes = new byte[content.readableBytes()];
        content.readBytes(bytes);
        disk.replace(file(snapshot), bytes);
    }

    /// Appends a batch to `content`, and returns its record count.
    private static int append(ByteBuf content, RecordBatchBuilder batch, int epoch) {
        int count = batch.recordCount();
        ByteBuf bytes = batch.leaderEpoch(epoch).build(ByteBufAllocator.DEFAULT);
        content.writeBytes(bytes);
        bytes.release();
        return count;
    }

    /// Makes the given snapshot the latest one.
    ///
    /// @return a task that deletes the previous snapshot
    Runnable adopt(LogPosition snapshot) {
        LogPosition older = newest;
        newest = snapshot;
        return () -> {
            if (older.offset() > 0 && !older.equals(snapshot)) {
                disk.delete(file(older));
            }
        };
    }

    /// Stores a chunk of the leader's snapshot; position 0 restarts the download.
    void store(LogPosition snapshot, long position, ByteBuf bytes) {
        try (LogFile file = disk.open(part(snapshot))) {
            if (position == 0) {
                file.truncate(0);
            }
            file.write(bytes, position);
        }
    }

    /// Durably replaces the latest snapshot with a completely fetched one, and returns its voter set.
    VoterSet install(LogPosition snapshot) {
        disk.force(part(snapshot));
        disk.move(part(snapshot), file(snapshot));
        disk.forceDirectory(directory);
        adopt(snapshot).run();
        return read(snapshot).voters();
    }

    /// The content of a snapshot.
    ///
    /// @param voters empty if the snapshot has no voter set
    public record Content(List<MetadataRecord> records, VoterSet voters) {}

    /// Reads the latest snapshot. Blocking.
    public Content read() {
        return newest.offset() == 0 ? new Content(List.of(), VoterSet.EMPTY) : read(newest);
    }

    private Content read(LogPosition snapshot) {
        Path file = file(snapshot);
        var records = new ArrayList<MetadataRecord>();
        VoterSet voters = VoterSet.EMPTY;
        boolean whole = false;
        long nextOffset = 0;
        for (RecordBatch batch : RecordBatches.of(Unpooled.wrappedBuffer(disk.readAll(file)))) {
            if (!batch.isValidCrc()) {
                throw new DamagedMetadataException(
                        file, "the checksum at record %s is wrong".formatted(batch.baseOffset()));
            }
            if (batch.baseOffset() != nextOffset || batch.partitionLeaderEpoch() != snapshot.epoch()) {
                disk.reportDamage(
                        file, "the offset or epoch of record %s is wrong; the records are whole".formatted(nextOffset));
            }
            nextOffset += batch.lastOffsetDelta() + 1L;
            MetadataLoader.read(batch, records);
            voters = QuorumRecords.voters(batch).map(found -> found.voters()).orElse(voters);
            whole = QuorumRecords.isSnapshotFooter(batch);
        }
        if (!whole) {
            throw new DamagedMetadataException(file, "its end is missing");
        }
        return new Content(records, voters);
    }

    /// A chunk of the latest snapshot, for a replica that fetches it.
    ///
    /// @param size the size of the whole snapshot, in bytes
    record Part(long size, ByteBuf bytes) {}

    /// Reads a chunk of a snapshot. Blocking.
    ///
    /// @throws IllegalStateException if a newer snapshot has replaced it meanwhile
    Part read(LogPosition snapshot, long position, int maxBytes) {
        try (LogFile file = disk.open(file(snapshot))) {
            if (file.size() == 0) {
                // Opening has recreated the deleted file. A follower would install it as an empty snapshot.
                disk.delete(file(snapshot));
                throw new IllegalStateException("the snapshot %s is gone".formatted(snapshot));
            }
            ByteBuf bytes = Unpooled.buffer();
            file.read(bytes, position, maxBytes);
            return new Part(file.size(), bytes);
        }
    }
}
