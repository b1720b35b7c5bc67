package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.segment.SegmentPaths;
import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Replaces segments with the cleaned segment that was built from them, using only renames:
///
/// ```
/// X.log.cleaned → X.log.swap      after this step recovery completes the swap; before it, recovery undoes it
/// A.log, B.log  → *.deleted
/// X.log.swap    → X.log           the log file first: an index without one would be mistaken for an old one
/// ```
///
/// After a crash between any two steps, the next startup can complete or undo the swap; see
/// `recovery.InterruptedCompaction`. Runs on the log's shard.
public record SegmentSwap(Disk disk, Path directory, LogSegments segments, int maxIndexBytes) {
    /// Replaces the group's source segments with the cleaned segment.
    ///
    /// @return the files to delete later
    public List<Path> accept(CleanedGroup group) {
        var base = group.files().baseOffset();
        new SegmentPaths(directory, base, SegmentNames.CLEANED).rename(disk, SegmentNames.SWAP);
        var retired = new ArrayList<Path>();
        group.sources().forEach(source -> retired.addAll(source.retire()));
        new SegmentPaths(directory, base, SegmentNames.SWAP).rename(disk, "");
        segments.replace(group.sources(), LogSegment.existing(disk, directory, group.files(), maxIndexBytes));
        return retired;
    }
}
