package io.highwater.broker.log;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.RecordError;
import java.util.List;

/// The result of an append.
///
/// @param error [ErrorCode#NONE] if the records are in the log, from this append or an earlier one (see `duplicate`)
/// @param message the error message for the producer; empty on success
/// @param recordErrors the invalid records; empty if the error is not specific to any record
/// @param baseOffset the offset of the first record, -1 on error
/// @param lastOffset the offset of the last record, -1 on error
/// @param logAppendTimeMs the broker time that replaced the producer's timestamps, -1 if they were kept
/// @param duplicate whether the records had been appended before, so that nothing was written
/// @param rolled whether the log rolled a new segment, which is a good time to flush the old one
public record AppendResult(
        ErrorCode error,
        String message,
        List<RecordError> recordErrors,
        long baseOffset,
        long lastOffset,
        long logAppendTimeMs,
        boolean duplicate,
        boolean rolled) {
    static AppendResult appended(long baseOffset, long lastOffset, long logAppendTimeMs, boolean rolled) {
        return new AppendResult(ErrorCode.NONE, "", List.of(), baseOffset, lastOffset, logAppendTimeMs, false, rolled);
    }

    static AppendResult duplicate(long baseOffset, long lastOffset, long logAppendTimeMs) {
        return new AppendResult(ErrorCode.NONE, "", List.of(), baseOffset, lastOffset, logAppendTimeMs, true, false);
    }

    static AppendResult refused(ErrorCode error, String message, List<RecordError> recordErrors) {
        return new AppendResult(error, message, recordErrors, -1, -1, -1, false, false);
    }

    static AppendResult refused(ErrorCode error, String message) {
        return refused(error, message, List.of());
    }

    public boolean isAccepted() {
        return error == ErrorCode.NONE;
    }
}
