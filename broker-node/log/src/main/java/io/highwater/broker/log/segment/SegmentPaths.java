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
    /// The files of a segment that is part of the log.
    public static SegmentPaths inUse(Path directory, long baseOffset) {
        return new SegmentPaths(directory, baseOffset, "");
    }

    /// The file of one kind, such as [SegmentNames#LOG].
    Path of(String suffix) {
        return SegmentNames.file(directory, baseOffset, suffix + state);
    }

    /// Renames the files that exist. The log file goes first: an index without a log file would pass for an old one.
    ///
    /// @return the files under their new names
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

    /// Deletes the files that exist.
    void delete(Disk disk) {
        SegmentNames.SUFFIXES.forEach(suffix -> disk.delete(of(suffix)));
    }
}
