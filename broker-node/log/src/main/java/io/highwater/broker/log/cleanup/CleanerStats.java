package io.highwater.broker.log.cleanup;

/// The statistics of one compaction.
///
/// @param firstDirtyOffset the offset from which keys were collected
/// @param endOffset the offset up to which the log is clean afterwards
/// @param keys the number of keys in the offset map
/// @param mapBytes the size of the offset map
/// @param recordsRead the number of records read from all segments
/// @param recordsKept the number of records retained
/// @param keptWhole always 0, because no batch is too large to be cleaned
/// @param sizeBefore the size of the original segments, in bytes
/// @param sizeAfter the size of the cleaned segments, in bytes
public record CleanerStats(
        long firstDirtyOffset,
        long endOffset,
        long keys,
        long mapBytes,
        long recordsRead,
        long recordsKept,
        long keptWhole,
        long sizeBefore,
        long sizeAfter) {}
