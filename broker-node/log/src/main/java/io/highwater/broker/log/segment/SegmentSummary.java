package io.highwater.broker.log.segment;

/// The state of a segment that startup would otherwise have to read from its files.
///
/// @param files the sizes and modification time of the files
/// @param firstTimestamp the first batch's timestamp, -1 if it has none
/// @param maxTimestamp the largest record timestamp, -1 if no record has one
/// @param offsetOfMaxTimestamp the offset that belongs to `maxTimestamp`
/// @param bytesSinceIndexEntry the bytes appended since the last entry of the offset index
public record SegmentSummary(
        SegmentFiles files,
        long firstTimestamp,
        long maxTimestamp,
        long offsetOfMaxTimestamp,
        int bytesSinceIndexEntry) {}
