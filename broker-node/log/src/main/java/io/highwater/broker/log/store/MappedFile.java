package io.highwater.broker.log.store;

import java.lang.foreign.MemorySegment;

/// A memory-mapped file. Closing unmaps it immediately instead of at a garbage collection, so the process's number of
/// mappings stays bounded.
public interface MappedFile extends AutoCloseable {
    /// Returns the mapped bytes, which must not be accessed after [#close].
    MemorySegment bytes();

    @Override
    void close();
}
