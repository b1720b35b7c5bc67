package io.highwater.broker.log;

import io.highwater.broker.protocol.wire.Records;

/// The result of reading from a log.
public sealed interface FetchResult {
    /// The records, starting with the batch that contains the fetch offset; empty at the end of the readable range.
    /// If they are [io.highwater.broker.log.segment.FileRecords], the caller must call `release()`.
    record FetchData(Records records) implements FetchResult {}

    /// The fetch offset is outside the log.
    ///
    /// @param logStartOffset the log's first offset
    /// @param nextOffset the log end offset
    record OffsetOutOfRange(long logStartOffset, long nextOffset) implements FetchResult {}
}
