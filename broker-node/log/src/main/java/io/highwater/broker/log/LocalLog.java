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

    // ---- the end ----

    /// A batch was appended at `position` of the active segment.
    void appended(RecordBatch batch, int position) {
        tail.note(batch.baseOffset(), position);
        if (batch.partitionLeaderEpoch() > epochs.latestEpoch()) {
            epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
        }
        nextOffset = batch.nextOffset();
    }

    /// Begins a new segment. The new file comes first: if there is no room for it, nothing has changed.
    void roll(long nowMs) {
        var segment = newSegment(nextOffset, nowMs);
        segments.active().seal();
        durability.sealed(segments.active());
        begin(segment);
    }

    /// Lets the active segment, which is empty, begin at a later offset. A leader that compacted its log may be further
    /// ahead than an empty segment can count.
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

    /// Drops everything from `offset` on, and the whole batch that holds it.
    DeletionTask truncateTo(long offset) {
        var files = new ArrayList<Path>();
        while (segments.count() > 1 && segments.active().baseOffset() >= offset) {
            files.addAll(segments.removeLast().retire());
            durability.namesChanged();
        }
        endAt(segments.active().truncateTo(offset));
        return deletion(files);
    }

    /// Forgets leader epochs that began at `offset` or later, beyond the end of the log.
    DeletionTask forgetEpochsFrom(long offset) {
        epochs.truncateFromEnd(offset);
        durability.epochsAreDue();
        return deletion(List.of());
    }

    /// Drops everything; the next record gets `offset`.
    DeletionTask restartAt(long offset, long nowMs) {
        deleteAuxState();
        var files = new ArrayList<Path>();
        while (!segments.isEmpty()) {
            files.addAll(segments.removeLast().retire());
        }
        begin(newSegment(offset, nowMs));
        startOffset = offset;
        // The epochs of the dropped records do not count for the new ones.
        epochs.clear();
        endAt(offset);
        return deletion(files);
    }

    /// Drops everything, and goes on behind records that are in the object store from `newStartOffset` on.
    DeletionTask restartBehind(RemoteLogAuxState auxState, long newStartOffset, long nowMs) {
        var deletion = restartAt(auxState.offset(), nowMs);
        startOffset = newStartOffset;
        auxState.restore(epochs);
        epochs.truncateFromStart(startOffset);
        durability.epochsAreDue();
        return deletion;
    }

    /// Rises whenever the end of the log is cut off.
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

    // ---- the start ----

    /// Records before `offset` are gone for readers; the segments stay.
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

    /// The first segment is about to go.
    private void deleteAuxState() {
        var baseOffset = segments.first().baseOffset();
        if (baseOffset > 0) {
            disk.delete(RemoteLogAuxState.file(directory, baseOffset));
        }
    }

    /// Drops the `count` oldest segments, but never all. The start of a tiered log stays.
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

    // ---- the middle ----

    /// Puts a cleaned segment in the place of those it was made of.
    DeletionTask replace(CleanedGroup group) {
        var files = new SegmentSwap(disk, directory, segments, config.segmentIndexBytes()).accept(group);
        durability.namesChanged();
        return deletion(files);
    }

    private DeletionTask deletion(List<Path> files) {
        return new DeletionTask(disk, files, config.fileDeleteDelayMs());
    }

    // ---- plain facts ----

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

    /// Positions of the newest batches.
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

    /// First offset that readers may ask for.
    long startOffset() {
        return startOffset;
    }

    /// First offset that can be read from the segments.
    long localStartOffset() {
        return config.tiering().enabled()
                ? Math.max(startOffset, segments.first().baseOffset())
                : startOffset;
    }

    /// Offset of the next record.
    long nextOffset() {
        return nextOffset;
    }
}
