package io.highwater.broker.log.journal;

import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.DirectoryLock;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskEntry;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.MappedFile;
import java.nio.file.Path;
import java.util.List;

/// A disk on which no segment is cut, renamed or deleted while the journal has entries for it. A replay would write
/// them into whatever has that name and position by then.
record JournaledDisk(Disk disk, Journal journal) implements Disk {
    @Override
    public LogFile open(Path file) {
        var open = disk.open(file);
        return file.toString().endsWith(SegmentNames.LOG)
                ? new JournaledFile(journal, open, journal.nameOf(file))
                : open;
    }

    @Override
    public void move(Path from, Path to) {
        journal.release(from);
        journal.release(to);
        disk.move(from, to);
    }

    @Override
    public void delete(Path path) {
        journal.release(path);
        disk.delete(path);
    }

    @Override
    public void truncate(Path file, long size) {
        journal.release(file);
        disk.truncate(file, size);
    }

    // ---- what does not concern the journal ----

    @Override
    public MappedFile map(Path file, long size) {
        return disk.map(file, size);
    }

    @Override
    public boolean exists(Path path) {
        return disk.exists(path);
    }

    @Override
    public long size(Path file) {
        return disk.size(file);
    }

    @Override
    public List<DiskEntry> list(Path directory) {
        return disk.list(directory);
    }

    @Override
    public void createDirectories(Path directory) {
        disk.createDirectories(directory);
    }

    @Override
    public void setLastModified(Path file, long timeMs) {
        disk.setLastModified(file, timeMs);
    }

    @Override
    public void force(Path file) {
        disk.force(file);
    }

    @Override
    public void forceDirectory(Path directory) {
        disk.forceDirectory(directory);
    }

    @Override
    public byte[] readAll(Path file) {
        return disk.readAll(file);
    }

    @Override
    public void write(Path file, byte[] content) {
        disk.write(file, content);
    }

    @Override
    public long usableBytes(Path directory) {
        return disk.usableBytes(directory);
    }

    @Override
    public String bootId() {
        return disk.bootId();
    }

    @Override
    public DirectoryLock lock(Path file) {
        return disk.lock(file);
    }
}
