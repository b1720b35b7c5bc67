package io.highwater.broker.log.recovery;

import java.nio.file.Path;

/// A finding or action of log recovery that may interest an operator.
public sealed interface RecoveryEvent {
    /// A file left over from an interrupted deletion or compaction was removed.
    record LeftoverDeleted(Path file) implements RecoveryEvent {}

    /// A segment that may have changed since the last flush was read from start to end.
    record SegmentChecked(Path segment, int bytes) implements RecoveryEvent {}

    /// The end of a segment was not a whole batch and was truncated.
    ///
    /// @param position the segment's new size
    /// @param lostBytes the number of bytes removed
    record TailCut(Path segment, int position, long lostBytes, String reason) implements RecoveryEvent {}

    /// A whole segment after a truncation point was removed, because the records before it are missing.
    record SegmentDropped(Path segment, long lostBytes) implements RecoveryEvent {}

    /// The newest file of a log was modified after the log was closed.
    ///
    /// @param knownBytes the file's size at the close
    /// @param foundBytes the file's current size, -1 if it is missing
    record ChangedWhileClosed(Path segment, long knownBytes, long foundBytes) implements RecoveryEvent {}

    /// The state of the idempotent producers was restored.
    ///
    /// @param fromOffset the offset of the snapshot from which the restoration started
    /// @param toOffset the log end offset
    /// @param producers the number of restored producers
    record ProducersRestored(Path directory, long fromOffset, long toOffset, int producers) implements RecoveryEvent {}

    /// The log ends before its recovery point, so flushed records are missing.
    record EndsEarly(Path directory, long nextOffset, long recoveryPoint) implements RecoveryEvent {}

    /// The log ended before its start offset, and was reset to an empty log at that offset.
    record StartedAnew(Path directory, long logStartOffset) implements RecoveryEvent {}
}
