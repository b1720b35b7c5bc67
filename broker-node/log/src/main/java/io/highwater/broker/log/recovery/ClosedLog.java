package io.highwater.broker.log.recovery;

import static io.highwater.broker.log.segment.SegmentNames.CLEANED;
import static io.highwater.broker.log.segment.SegmentNames.DELETED;
import static io.highwater.broker.log.segment.SegmentNames.SWAP;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.producer.ProducerSnapshots;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.log.segment.SegmentFiles;
import io.highwater.broker.log.segment.SegmentSummary;
import io.highwater.broker.log.store.Disk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;

/// The serialized state of a log when it was closed. Reopening the log from it accesses no file before the first read
/// or write, so a node with thousands of partitions starts immediately.
///
/// The state is valid only for the files as they were at the close. With [#UNKNOWN], [LogRecovery] reads the files.
public final class ClosedLog {
    /// No saved state: the log must be loaded from its files.
    public static final ClosedLog UNKNOWN = new ClosedLog(new byte[0]);

    /// A log with more producers is loaded from its files instead, because every start reads all saved state.
    private static final int MAX_PRODUCERS = 1_000;

    private final byte[] content;

    private ClosedLog(byte[] content) {
        this.content = content;
    }

    /// Captures the state of a log that was just closed. Returns [#UNKNOWN] if it has too many producers, or
    /// leftover files that recovery must remove.
    public static ClosedLog of(Disk disk, Path directory, RecoveredLog log) {
        if (log.producers().count() > MAX_PRODUCERS || hasLeftovers(disk, directory)) {
            return UNKNOWN;
        }
        var buffer = Unpooled.buffer();
        buffer.writeLong(log.logStartOffset()).writeLong(log.nextOffset());
        buffer.writeInt(log.segments().count());
        for (var i = 0; i < log.segments().count(); i++) {
            write(log.segments().get(i).summary(), buffer);
        }
        buffer.writeInt(log.epochs().count());
        for (var i = 0; i < log.epochs().count(); i++) {
            buffer.writeInt(log.epochs().epochAt(i)).writeLong(log.epochs().startOffsetAt(i));
        }
        buffer.writeInt(log.snapshots().offsets().size());
        log.snapshots().offsets().forEach(buffer::writeLong);
        log.producers().write(buffer);
        return new ClosedLog(ByteBufUtil.getBytes(buffer));
    }

    private static boolean hasLeftovers(Disk disk, Path directory) {
        return disk.list(directory).stream()
                .anyMatch(entry -> entry.name().endsWith(DELETED)
                        || entry.name().endsWith(CLEANED)
                        || entry.name().endsWith(SWAP));
    }

    /// Restores the log without opening any file. Returns empty if the size of its newest segment has changed,
    /// which requires recovery.
    public Optional<RecoveredLog> open(Disk disk, Path directory, int maxIndexBytes, RecoveryListener listener) {
        var buffer = Unpooled.wrappedBuffer(content);
        var logStartOffset = buffer.readLong();
        var nextOffset = buffer.readLong();
        var segments = new LogSegments();
        for (var left = buffer.readInt(); left > 0; left--) {
            segments.add(LogSegment.closed(disk, directory, readSegment(buffer), maxIndexBytes));
        }
        var newest = segments.active().batches();
        var size = disk.size(newest.path());
        if (size != newest.size()) {
            listener.on(new RecoveryEvent.ChangedWhileClosed(newest.path(), newest.size(), size));
            return Optional.empty();
        }
        var epochs = new LeaderEpochCache();
        for (var left = buffer.readInt(); left > 0; left--) {
            epochs.assign(buffer.readInt(), buffer.readLong());
        }
        var snapshots = new TreeSet<Long>();
        for (var left = buffer.readInt(); left > 0; left--) {
            snapshots.add(buffer.readLong());
        }
        return Optional.of(new RecoveredLog(
                segments,
                logStartOffset,
                nextOffset,
                nextOffset,
                ProducerStateManager.read(buffer),
                ProducerSnapshots.at(snapshots, disk, directory),
                epochs,
                epochs.version()));
    }

    private static void write(SegmentSummary segment, ByteBuf buffer) {
        var files = segment.files();
        buffer.writeLong(files.baseOffset())
                .writeLong(files.logSize())
                .writeLong(files.indexSize())
                .writeLong(files.timeIndexSize())
                .writeLong(files.lastModifiedMs())
                .writeLong(segment.firstTimestamp())
                .writeLong(segment.maxTimestamp())
                .writeLong(segment.offsetOfMaxTimestamp())
                .writeInt(segment.bytesSinceIndexEntry());
    }

    private static SegmentSummary readSegment(ByteBuf buffer) {
        return new SegmentSummary(
                new SegmentFiles(
                        buffer.readLong(), buffer.readLong(), buffer.readLong(), buffer.readLong(), buffer.readLong()),
                buffer.readLong(),
                buffer.readLong(),
                buffer.readLong(),
                buffer.readInt());
    }

    /// Returns the bytes that [#of(byte[])] accepts.
    public byte[] toBytes() {
        return content.clone();
    }

    /// Restores the state from bytes that the caller has verified as intact.
    public static ClosedLog of(byte[] content) {
        return content.length == 0 ? UNKNOWN : new ClosedLog(content.clone());
    }

    /// Whether there is a saved state for [#open].
    public boolean isKnown() {
        return content.length > 0;
    }
}
