package io.highwater.broker.log;

import io.highwater.broker.protocol.record.MalformedRecordException;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordCursor;
import io.highwater.broker.protocol.record.TimestampType;
import java.util.Optional;

/// The result of looking up a record by timestamp.
///
/// @param leaderEpoch the leader epoch of the record's batch, -1 for none
public record OffsetAndTimestamp(long offset, long timestamp, int leaderEpoch) {
    /// Finds the first record of a complete batch, from `fromOffset` on, with a timestamp at or after `timestamp`.
    ///
    /// Returns empty if the records are malformed. That is possible because compressed records are stored as the
    /// producer sent them, and no consumer can read them either.
    public static Optional<OffsetAndTimestamp> firstIn(RecordBatch batch, long timestamp, long fromOffset) {
        try {
            return firstRecord(batch, timestamp, fromOffset);
        } catch (MalformedRecordException _) {
            return Optional.empty();
        }
    }

    private static Optional<OffsetAndTimestamp> firstRecord(RecordBatch batch, long timestamp, long fromOffset) {
        var hasOneTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        try (var record = RecordCursor.of(batch)) {
            while (record.advance()) {
                var offset = batch.baseOffset() + record.offsetDelta();
                var time = hasOneTime ? batch.maxTimestamp() : batch.baseTimestamp() + record.timestampDelta();
                if (time >= timestamp && offset >= fromOffset) {
                    return Optional.of(new OffsetAndTimestamp(offset, time, batch.partitionLeaderEpoch()));
                }
            }
        }
        return Optional.empty();
    }
}
