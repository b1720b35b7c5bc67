package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.RecordError;
import java.util.List;

/// The result of producing to one partition.
///
/// @param error `NONE` if the records are as durable as `acks` requires
/// @param baseOffset the offset of the first record; -1 after an error
/// @param appendTime the log append time; -1 if the records keep their create time
/// @param message the error message with a remedy; empty without an error
/// @param recordErrors the invalid records; empty if the error concerns the whole batch
public record AppendOutcome(
        ErrorCode error,
        long baseOffset,
        long appendTime,
        long logStartOffset,
        String message,
        List<RecordError> recordErrors) {

    static AppendOutcome written(long baseOffset, long appendTime, long logStartOffset) {
        return new AppendOutcome(ErrorCode.NONE, baseOffset, appendTime, logStartOffset, "", List.of());
    }

    /// Creates the result for records that were not written, or whose fate is unknown.
    public static AppendOutcome failed(ErrorCode error, String message) {
        return new AppendOutcome(error, -1, -1, -1, message, List.of());
    }
}
