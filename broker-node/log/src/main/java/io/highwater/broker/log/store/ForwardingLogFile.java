package io.highwater.broker.log.store;

import io.netty.buffer.ByteBuf;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// A [LogFile] that delegates every call, so that a subclass overrides only what it changes.
///
/// Thread-safety: same as the delegate.
public abstract class ForwardingLogFile implements LogFile {
    private final LogFile file;

    protected ForwardingLogFile(LogFile file) {
        this.file = file;
    }

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public long size() {
        return file.size();
    }

    @Override
    public void write(ByteBuf source, long position) {
        file.write(source, position);
    }

    @Override
    public int read(ByteBuf target, long position, int length) {
        return file.read(target, position, length);
    }

    @Override
    public void truncate(long size) {
        file.truncate(size);
    }

    @Override
    public void force() {
        file.force();
    }

    @Override
    public FileChannel channel() {
        return file.channel();
    }

    @Override
    public void close() {
        file.close();
    }
}
