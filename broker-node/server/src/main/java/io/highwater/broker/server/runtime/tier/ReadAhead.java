package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import java.util.List;
import java.util.Optional;

/// The read-ahead state that a chunk passes to the next download. A reader starts with one block, and each chunk that
/// it finishes doubles the next, so wasted downloads stay proportional to the bytes read.
///
/// @param bytes the size to download, if the cache has space
/// @param index the blocks of the chunk and some after it, because a whole index can be larger than a chunk
record ReadAhead(int bytes, RemoteIndex index) {
    static final int MAX_BYTES = 4 * 1024 * 1024;
    static final int INDEXED_BYTES = 3 * MAX_BYTES;

    /// The initial state, for a reader that does not continue from a chunk.
    static final ReadAhead FIRST = new ReadAhead(RemoteIndex.BLOCK_BYTES, new RemoteIndex(List.of(), List.of()));

    /// @param bytes the size allowed for the previous chunk, which may have been smaller at the end of a segment
    static ReadAhead after(int bytes, RemoteIndex index) {
        return new ReadAhead(Math.min(2 * bytes, MAX_BYTES), index);
    }

    /// Whether the reader has read enough sequentially that the next chunk is worth prefetching.
    boolean isSequential() {
        return bytes >= MAX_BYTES / 2;
    }

    /// Returns the index from `offset`; empty unless it has all the blocks that the next download may need.
    Optional<RemoteIndex> indexFrom(long offset, RemoteLogSegmentMetadata segment) {
        return Optional.of(index.slice(offset, INDEXED_BYTES))
                .filter(rest -> !rest.entries().isEmpty()
                        && (rest.sizeInBytes() >= bytes || rest.endOffset() == segment.endOffset()));
    }
}
