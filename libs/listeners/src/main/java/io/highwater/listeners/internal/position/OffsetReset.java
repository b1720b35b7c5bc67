package io.highwater.listeners.internal.position;

/// A reset of a listener's position in one partition.
///
/// @param offset the offset at which the listener continues
/// @param logStart the log's start offset, or 0 if that is unknown
/// @param logEnd the log's end offset, or the offset at which it was truncated
record OffsetReset(GroupPartition place, long offset, long logStart, long logEnd) {}
