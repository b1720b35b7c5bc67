package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import io.highwater.broker.log.OffsetAndTimestamp;
import java.util.List;
import java.util.Optional;

/// A timestamp search in remote segments. The manifest and indexes usually narrow it to one block. Blocking.
///
/// @param fromOffset the log start offset, which may lie within the first segment
record TimeSearch(RemoteLog remote, List<RemoteLogSegmentMetadata> segments, long fromOffset) {
    /// Finds the first record with a timestamp at or after `timestamp`.
    Optional<OffsetAndTimestamp> first(long timestamp) {
        return segments.stream()
                .filter(segment -> segment.maxTimestamp() >= timestamp)
                .flatMap(segment -> first(segment, timestamp).stream())
                .findFirst();
    }

    private Optional<OffsetAndTimestamp> first(RemoteLogSegmentMetadata segment, long timestamp) {
        RemoteIndex index = remote.index(segment);
        return index.from(fromOffset).stream()
                .filter(entry -> entry.maxTimestamp() >= timestamp)
                .flatMap(entry -> {
                    try (Chunk chunk = remote.download(segment, index.slice(entry.baseOffset(), 0))) {
                        return chunk.search(timestamp, fromOffset).stream();
                    }
                })
                .findFirst();
    }

    /// Finds the first record with the largest timestamp, if that is at least `least`.
    Optional<OffsetAndTimestamp> newest(long least) {
        return first(segments.stream()
                .filter(segment -> segment.maxTimestamp() >= least)
                .mapToLong(this::maxTimestamp)
                .reduce(least, Math::max));
    }

    /// Returns a segment's largest timestamp from `fromOffset` on; deleted records may have had larger ones.
    private long maxTimestamp(RemoteLogSegmentMetadata segment) {
        if (segment.baseOffset() >= fromOffset) {
            return segment.maxTimestamp();
        }
        RemoteIndex index = remote.index(segment);
        List<RemoteIndex.Entry> entries = index.from(fromOffset);
        try (Chunk first = remote.download(segment, index.slice(fromOffset, 0))) {
            return entries.stream()
                    .skip(1)
                    .mapToLong(RemoteIndex.Entry::maxTimestamp)
                    .reduce(first.maxTimestamp(fromOffset), Math::max);
        }
    }
}
