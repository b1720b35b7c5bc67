package io.highwater.broker.log.store;

import java.nio.file.Path;
import java.util.List;

/// A [Disk] that delegates every call, so that a subclass overrides only what it changes. [#replace] is built on the
/// other methods, and so uses the overrides.
///
/// Thread-safety: same as the delegate.
public abstract class ForwardingDisk implements Disk {
    private final Disk disk;

    protected ForwardingDisk(Disk disk) {
        this.disk = disk;
    }

    @Override
    public LogFile open(Path file) {
        return disk.open(file);
    }

    @Override
    public LogFile openDirect(Path file) {
        return disk.openDirect(file);
    }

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
    public void move(Path from, Path to) {
        disk.move(from, to);
    }

    @Override
    public void delete(Path path) {
        disk.delete(path);
    }

    @Override
    public void truncate(Path file, long size) {
        disk.truncate(file, size);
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
    public long totalBytes(Path directory) {
        return disk.totalBytes(directory);
    }

    @Override
    public String bootId() {
        return disk.bootId();
    }

    @Override
    public DirectoryLock lock(Path file) {
        return disk.lock(file);
    }

    @Override
    public void reportDamage(Path file, String finding) {
        disk.reportDamage(file, finding);
    }
}
