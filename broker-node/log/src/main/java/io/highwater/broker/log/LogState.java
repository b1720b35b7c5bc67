package io.highwater.broker.log;

import io.highwater.broker.log.recovery.ClosedLog;

/// A log's state according to the checkpoint files of its log directory.
///
/// @param logStartOffset the first offset that can be fetched; 0 if unknown
/// @param recoveryPoint the offset before which all records were flushed; 0 if unknown
/// @param cleanShutdown whether the log was closed cleanly
/// @param closed the log's state when it was closed, if that was saved
public record LogState(long logStartOffset, long recoveryPoint, boolean cleanShutdown, ClosedLog closed) {
    public static final LogState NEW = new LogState(0, 0, false);

    /// Creates the state of a log whose other details must be read from its files.
    public LogState(long logStartOffset, long recoveryPoint, boolean cleanShutdown) {
        this(logStartOffset, recoveryPoint, cleanShutdown, ClosedLog.UNKNOWN);
    }
}
