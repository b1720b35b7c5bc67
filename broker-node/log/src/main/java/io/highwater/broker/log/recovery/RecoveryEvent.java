package io.highwater.broker.log.recovery;

import java.nio.file.Path;

/// Something that an operator may want to know about the opening of a log.
public sealed interface RecoveryEvent {
    /// A file that an interrupted deletion or compaction left was removed.
    record LeftoverDeleted(Path file) implements RecoveryEvent {}

    /// A segment that may have changed since the last flush was read from start to end.
    record SegmentChecked(Path segment, int bytes) implements RecoveryEvent {}

    /// The end of a segment was no whole batch and was cut off.
    ///
    /// @param position  size of the segment from now on
    /// @param lostBytes how many bytes were cut off
    record TailCut(Path segment, int position, long lostBytes, String reason) implements RecoveryEvent {}

    /// A whole segment after a cut was removed, because the records before it are missing.
    record SegmentDropped(Path segment, long lostBytes) implements RecoveryEvent {}

    /// The newest file of a log was changed after the log was closed.
    ///
    /// @param knownBytes its size then
    /// @param foundBytes its size now, -1 when it is gone
    record ChangedWhileClosed(Path segment, long knownBytes, long foundBytes) implements RecoveryEvent {}

    /// The state of idempotent producers was found again.
    ///
    /// @param fromOffset offset of the snapshot it began with
    /// @param toOffset   end of the log
    /// @param producers  how many producers are known
    record ProducersRestored(Path directory, long fromOffset, long toOffset, int producers) implements RecoveryEvent {}

    /// The log ends before its recovery point: records are missing that were on the disk.
    record EndsEarly(Path directory, long nextOffset, long recoveryPoint) implements RecoveryEvent {}

    /// The log ended before its start offset. It is empty now and starts at that offset.
    record StartedAnew(Path directory, long logStartOffset) implements RecoveryEvent {}
}
