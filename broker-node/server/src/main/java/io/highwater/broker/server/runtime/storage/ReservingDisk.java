package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.log.producer.ProducerSnapshot;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.ForwardingLogFile;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.MappedFile;
import io.netty.buffer.ByteBuf;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;

/// The disk of one log directory. Each kind of file must leave part of the reserve free, so that followers, compaction
/// and thousands of small files cannot use the space that the metadata log needs to delete a topic.
///
/// Thread-safety: that of the wrapped disk.
final class ReservingDisk extends ForwardingDisk {
    private final DiskSpace space;

    /// The kind of a file, and the sixteenths of the reserve that it must leave free.
    private enum Priority {
        /// Segments of user topics, the journal, and the tiered storage cache.
        RECORDS(8),
        /// Segments of internal topics, indexes and new partitions.
        COORDINATION(4),
        /// Producer snapshots, without which segments cannot be deleted.
        PRODUCER_STATE(2),
        /// Files of a partition that are replaced as a whole; a log cannot be flushed or tiered without them.
        PARTITION_STATE(1),
        /// The metadata log, and the checkpoints of the directory.
        NODE_STATE(0);

        private final int sixteenths;

        Priority(int sixteenths) {
            this.sixteenths = sixteenths;
        }
    }

    ReservingDisk(Disk disk, DiskSpace space) {
        super(disk);
        this.space = space;
    }

    @Override
    public LogFile open(Path file) {
        return reserving(() -> super.open(file));
    }

    @Override
    public LogFile openDirect(Path file) {
        return reserving(() -> super.openDirect(file));
    }

    private LogFile reserving(Supplier<LogFile> opener) {
        try {
            return new ReservingFile(opener.get());
        } catch (DiskFullException e) {
            space.writeFailed();
            throw e;
        }
    }

    private final class ReservingFile extends ForwardingLogFile {
        ReservingFile(LogFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuf source, long position) {
            if (!space.allows(source.readableBytes())) {
                requireRoom(path(), ofOpenFile(path()), position + source.readableBytes() - size());
            }
            try {
                super.write(source, position);
            } catch (DiskFullException e) {
                space.writeFailed();
                throw e;
            }
        }
    }

    @Override
    public MappedFile map(Path file, long size) {
        if (!space.allows(size)) {
            requireRoom(file, ofSmallFile(file), size - Math.max(0, size(file)));
        }
        return super.map(file, size);
    }

    @Override
    public void write(Path file, byte[] content) {
        if (!space.allows(content.length)) {
            requireRoom(file, ofSmallFile(file), content.length);
        }
        super.write(file, content);
    }

    @Override
    public void createDirectories(Path directory) {
        if (!space.allows(0) && !exists(directory)) {
            requireRoom(directory, isMetadata(directory) ? Priority.NODE_STATE : Priority.COORDINATION, BLOCK_BYTES);
        }
        super.createDirectories(directory);
    }

    private void requireRoom(Path file, Priority priority, long growth) {
        long kept = space.reserveBytes() / 16 * priority.sixteenths;
        if (kept > 0 && growth > 0 && space.freeBytes() - growth < kept) {
            throw new DiskFullException("write", file, "the rest of the disk is the node's reserve");
        }
    }

    private Priority ofOpenFile(Path file) {
        Path folder = folderOf(file);
        if (folder.equals(space.directory())) {
            return Priority.RECORDS;
        }
        String name = String.valueOf(folder.getFileName());
        boolean isInternal = InternalTopics.isInternal(name.replaceFirst("-\\d+$", ""));
        boolean isSegment = String.valueOf(file.getFileName()).contains(SegmentNames.LOG);
        return isSegment && !isInternal && !isMetadata(folder) ? Priority.RECORDS : ofSmallFile(file);
    }

    private Priority ofSmallFile(Path file) {
        Path folder = folderOf(file);
        if (folder.equals(space.directory()) || isMetadata(folder)) {
            return Priority.NODE_STATE;
        }
        if (file.toString().endsWith(ProducerSnapshot.SUFFIX)) {
            return Priority.PRODUCER_STATE;
        }
        return file.toString().endsWith(".tmp") ? Priority.PARTITION_STATE : Priority.COORDINATION;
    }

    private Path folderOf(Path file) {
        return Objects.requireNonNullElse(file.getParent(), space.directory());
    }

    private static boolean isMetadata(Path folder) {
        return folder.endsWith(LogManager.METADATA.toString());
    }
}
