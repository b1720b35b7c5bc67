package io.highwater.broker.log.store;

import java.lang.foreign.MemorySegment;

/// A memory-mapped file. Closing unmaps it immediately instead of at a garbage collection, so the process's number of
/// mappings stays bounded.
public interface MappedFile extends AutoCloseable {
    /// The bytes; not to be touched after [#close].
    MemorySegment bytes();

    @Override
    void close();
}
