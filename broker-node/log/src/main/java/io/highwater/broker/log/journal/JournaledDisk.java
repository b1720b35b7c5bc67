package io.highwater.broker.log.journal;

import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.LogFile;
import java.nio.file.Path;

/// A [Disk] that revokes a segment's journal entries before it truncates, renames or deletes the segment. A replay
/// would otherwise write those entries into whichever file has that name by then.
final class JournaledDisk extends ForwardingDisk {
    private final Journal journal;

    JournaledDisk(Disk disk, Journal journal) {
        super(disk);
        this.journal = journal;
    }

    @Override
    public LogFile open(Path file) {
        var open = super.open(file);
        return file.toString().endsWith(SegmentNames.LOG)
                ? new JournaledFile(journal, open, journal.nameOf(file))
                : open;
    }

    @Override
    public void move(Path from, Path to) {
        journal.release(from);
        journal.release(to);
        super.move(from, to);
    }

    @Override
    public void delete(Path path) {
        journal.release(path);
        super.delete(path);
    }

    @Override
    public void truncate(Path file, long size) {
        journal.release(file);
        super.truncate(file, size);
    }
}
