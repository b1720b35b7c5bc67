package io.highwater.broker.log.store;

/// An exclusive lock on a log directory, held until it is closed or the process exits.
public interface DirectoryLock extends AutoCloseable {
    @Override
    void close();
}
