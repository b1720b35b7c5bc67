package io.highwater.broker.log.recovery;

import io.highwater.broker.log.epoch.LeaderEpochCheckpointFile;
import io.highwater.broker.log.producer.ProducerSnapshots;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.SegmentFiles;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Scans a partition's directory: cleans up after interrupted operations, and finds the segments.
final class LogFolder {
    private static final String TEMPORARY = ".tmp";

    private final Disk disk;
    private final Path directory;
    private final int maxIndexBytes;
    private final RecoveryListener listener;

    LogFolder(Disk disk, Path directory, int maxIndexBytes, RecoveryListener listener) {
        this.disk = disk;
        this.directory = directory;
        this.maxIndexBytes = maxIndexBytes;
        this.listener = listener;
    }

    /// The directory's contents, read with a single listing because a node opens thousands of directories at
    /// startup.
    ///
    /// @param segments the segments in offset order, none of them opened yet
    /// @param snapshots the producer snapshots
    /// @param hasEpochs whether a leader epoch checkpoint file exists
    record Content(List<LogSegment> segments, ProducerSnapshots snapshots, boolean hasEpochs) {}

    /// Deletes leftover files and returns the remaining content.
    Content content() {
        var entries = disk.list(directory);
        if (new InterruptedCompaction(disk, directory, listener).settle(entries)) {
            entries = disk.list(directory);
        }
        var files = removeLeftovers(entries);
        var found = new TreeMap<Long, SegmentFiles>();
        for (var entry : files.values()) {
            SegmentNames.offset(entry.name(), SegmentNames.LOG)
                    .ifPresent(offset -> found.put(offset, files(offset, entry, files)));
        }
        removeTiered(files, found);
        removeOrphans(files, found);
        var segments = new ArrayList<LogSegment>(found.size());
        found.values().forEach(segment -> segments.add(LogSegment.existing(disk, directory, segment, maxIndexBytes)));
        return new Content(
                segments,
                ProducerSnapshots.among(files.keySet(), disk, directory),
                files.containsKey(LeaderEpochCheckpointFile.FILE_NAME));
    }

    private Map<String, DiskEntry> removeLeftovers(List<DiskEntry> entries) {
        var kept = new HashMap<String, DiskEntry>();
        for (var entry : entries) {
            if (isLeftover(entry.name())) {
                delete(entry.name());
            } else {
                kept.put(entry.name(), entry);
            }
        }
        return kept;
    }

    private static boolean isLeftover(String name) {
        return name.endsWith(SegmentNames.DELETED) || name.endsWith(TEMPORARY);
    }

    private SegmentFiles files(long offset, DiskEntry log, Map<String, DiskEntry> files) {
        return new SegmentFiles(
                offset,
                log.size(),
                size(files, offset, SegmentNames.INDEX),
                size(files, offset, SegmentNames.TIME_INDEX),
                log.lastModifiedMs());
    }

    private long size(Map<String, DiskEntry> files, long offset, String suffix) {
        var entry = files.get(SegmentNames.name(offset, suffix));
        return entry == null ? SegmentFiles.MISSING : entry.size();
    }

    /// Deletes the segments before the local log start. A crash can undo some deletions of tiered segments.
    private void removeTiered(Map<String, DiskEntry> files, NavigableMap<Long, SegmentFiles> found) {
        long localStart = found.descendingKeySet().stream()
                .filter(offset -> files.containsKey(SegmentNames.name(offset, RemoteLogAuxState.SUFFIX)))
                .findFirst()
                .orElse(0L);
        var tiered = found.headMap(localStart);
        tiered.keySet().forEach(offset -> delete(SegmentNames.name(offset, SegmentNames.LOG)));
        tiered.clear();
    }

    /// Deletes indexes and auxiliary states without a log file, which a crash between two deletions leaves.
    private void removeOrphans(Map<String, DiskEntry> files, Map<Long, SegmentFiles> found) {
        for (var name : files.keySet()) {
            for (var suffix : List.of(
                    SegmentNames.INDEX, SegmentNames.TIME_INDEX, SegmentNames.TXN_INDEX, RemoteLogAuxState.SUFFIX)) {
                var offset = SegmentNames.offset(name, suffix);
                if (offset.isPresent() && !found.containsKey(offset.getAsLong())) {
                    delete(name);
                }
            }
        }
    }

    private void delete(String name) {
        var file = directory.resolve(name);
        disk.delete(file);
        listener.on(new RecoveryEvent.LeftoverDeleted(file));
    }
}
