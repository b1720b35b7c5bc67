package io.highwater.broker.log.segment;

import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The paths of one segment's files, which share a base offset and a state suffix.
///
/// @param state the extra suffix: empty for files in use, else [SegmentNames#CLEANED], [SegmentNames#SWAP] or
///     [SegmentNames#DELETED]
public record SegmentPaths(Path directory, long baseOffset, String state) {
    /// Returns the paths of a segment that is part of the log.
    public static SegmentPaths inUse(Path directory, long baseOffset) {
        return new SegmentPaths(directory, baseOffset, "");
    }

    /// Returns the path of the file with a suffix such as [SegmentNames#LOG].
    Path of(String suffix) {
        return SegmentNames.file(directory, baseOffset, suffix + state);
    }

    /// Renames the existing files, the log file first: an index without its log file would be mistaken for a stale
    /// one.
    ///
    /// @return the new paths
    public List<Path> rename(Disk disk, String newState) {
        var target = new SegmentPaths(directory, baseOffset, newState);
        var renamed = new ArrayList<Path>();
        for (var suffix : SegmentNames.SUFFIXES) {
            if (disk.exists(of(suffix))) {
                disk.move(of(suffix), target.of(suffix));
                renamed.add(target.of(suffix));
            }
        }
        return renamed;
    }

    void delete(Disk disk) {
        SegmentNames.SUFFIXES.forEach(suffix -> disk.delete(of(suffix)));
    }
}
