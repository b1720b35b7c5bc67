package io.highwater.broker.log;

import io.highwater.broker.log.cleanup.CleanedGroup;
import io.highwater.broker.log.cleanup.SegmentSwap;
import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.recovery.RecoveredLog;
import io.highwater.broker.log.segment.LogSegment;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.record.RecordBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The local segments of one log, and all changes to them: rolling, deletion, truncation, and replacement by cleaned
/// segments.
///
/// Files that are removed from the log are renamed immediately and deleted later by a [DeletionTask]. Each change is
/// reported to [Durability].
///
/// Thread-safety: none; owned by the log's shard.
final class LocalLog {
    private final Disk disk;
    private final Path directory;
    private final LogSegments segments;
    private final LeaderEpochCache epochs;
    private final Durability durability;
    private final TailBatches tail = new TailBatches();
    private long cuts;
    private LogConfig config;
    private long startOffset;
    private long nextOffset;

    LocalLog(Disk disk, Path directory, LogConfig config, RecoveredLog recovered, Durability durability) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
        this.segments = recovered.segments();
        this.epochs = recovered.epochs();
        this.startOffset = recovered.logStartOffset();
        this.nextOffset = recovered.nextOffset();
        this.durability = durability;
        startLocallyUnlessTiered();
    }

    // ---- log end ----

    /// Records that a batch was appended at `position` of the active segment.
    void appended(RecordBatch batch, int position) {
        tail.note(batch.baseOffset(), position);
        if (batch.partitionLeaderEpoch() > epochs.latestEpoch()) {
            epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
        }
        nextOffset = batch.nextOffset();
    }

    /// Rolls a new segment. The new file is created first, so that a full disk leaves the log unchanged.
    void roll(long nowMs) {
        var segment = newSegment(nextOffset, nowMs);
        segments.active().seal();
        durability.sealed(segments.active());
        begin(segment);
    }

    /// Replaces the empty active segment with one at a later base offset. The next offset of a leader's compacted
    /// log can be too far ahead for a segment's relative offsets.
    void moveEmptyActive(long baseOffset, long nowMs) {
        var segment = newSegment(baseOffset, nowMs);
        segments.removeLast().retire().forEach(disk::delete);
        begin(segment);
    }

    private LogSegment newSegment(long baseOffset, long nowMs) {
        return LogSegment.create(disk, directory, baseOffset, config.segmentIndexBytes(), nowMs);
    }

    private void begin(LogSegment segment) {
        segments.add(segment);
        tail.clear();
        durability.namesChanged();
    }

    /// Removes all records from `offset` on, including the whole batch that contains it.
    DeletionTask truncateTo(long offset) {
        var files = new ArrayList<Path>();
        while (segments.count() > 1 && segments.active().baseOffset() >= offset) {
            files.addAll(segments.removeLast().retire());
            durability.namesChanged();
        }
        endAt(segments.active().truncateTo(offset));
        return deletion(files);
    }

    /// Removes the leader epochs that start at or after `offset`, which is at or beyond the log end offset.
    DeletionTask forgetEpochsFrom(long offset) {
        epochs.truncateFromEnd(offset);
        durability.epochsAreDue();
        return deletion(List.of());
    }

    /// Removes all records and restarts the log at `offset`.
    DeletionTask restartAt(long offset, long nowMs) {
        deleteAuxState();
        var files = new ArrayList<Path>();
        while (!segments.isEmpty()) {
            files.addAll(segments.removeLast().retire());
        }
        begin(newSegment(offset, nowMs));
        startOffset = offset;
        // The leader epochs of the removed records do not apply to new records.
        epochs.clear();
        endAt(offset);
        return deletion(files);
    }

    /// Removes all local records and restarts the log after the remote ones, which begin at `newStartOffset`.
    DeletionTask restartBehind(RemoteLogAuxState auxState, long newStartOffset, long nowMs) {
        var deletion = restartAt(auxState.offset(), nowMs);
        startOffset = newStartOffset;
        auxState.restore(epochs);
        epochs.truncateFromStart(startOffset);
        durability.epochsAreDue();
        return deletion;
    }

    /// Returns a counter that increases with each truncation or restart of the log.
    long cuts() {
        return cuts;
    }

    private void endAt(long offset) {
        cuts++;
        nextOffset = offset;
        startOffset = Math.min(startOffset, offset);
        epochs.truncateFromEnd(offset);
        durability.truncated(offset);
        tail.clear();
    }

    // ---- log start ----

    /// Advances the log start offset to `offset`, without deleting segments.
    void startAt(long offset) {
        if (offset > startOffset) {
            startOffset = offset;
            epochs.truncateFromStart(offset);
        }
    }

    private void startLocallyUnlessTiered() {
        if (!config.tiering().enabled()) {
            startAt(segments.first().baseOffset());
        }
    }

    /// Deletes the auxiliary state file of the first segment, which is about to be removed.
    private void deleteAuxState() {
        var baseOffset = segments.first().baseOffset();
        if (baseOffset > 0) {
            disk.delete(RemoteLogAuxState.file(directory, baseOffset));
        }
    }

    /// Removes the `count` oldest segments, which must not be all. A tiered log keeps its log start offset.
    DeletionTask dropOldest(int count) {
        var files = new ArrayList<Path>();
        for (var i = 0; i < count; i++) {
            deleteAuxState();
            files.addAll(segments.removeFirst().retire());
        }
        if (count > 0) {
            durability.namesChanged();
            startLocallyUnlessTiered();
        }
        return deletion(files);
    }

    // ---- compaction ----

    /// Replaces the group's source segments with the cleaned segment.
    DeletionTask replace(CleanedGroup group) {
        var files = new SegmentSwap(disk, directory, segments, config.segmentIndexBytes()).accept(group);
        durability.namesChanged();
        return deletion(files);
    }

    private DeletionTask deletion(List<Path> files) {
        return new DeletionTask(disk, files, config.fileDeleteDelayMs());
    }

    // ---- accessors ----

    Disk disk() {
        return disk;
    }

    Path directory() {
        return directory;
    }

    /// Returns the segments for reading only. Changes must go through this class's methods.
    LogSegments segments() {
        return segments;
    }

    LeaderEpochCache epochs() {
        return epochs;
    }

    Durability durability() {
        return durability;
    }

    TailBatches tail() {
        return tail;
    }

    LogConfig config() {
        return config;
    }

    void reconfigure(LogConfig newConfig) {
        config = newConfig;
        startLocallyUnlessTiered();
    }

    /// Returns the log start offset.
    long startOffset() {
        return startOffset;
    }

    /// Returns the first offset that can be read from local segments.
    long localStartOffset() {
        return config.tiering().enabled()
                ? Math.max(startOffset, segments.first().baseOffset())
                : startOffset;
    }

    /// Returns the log end offset.
    long nextOffset() {
        return nextOffset;
    }
}
