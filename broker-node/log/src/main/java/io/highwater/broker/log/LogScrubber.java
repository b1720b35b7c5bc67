package io.highwater.broker.log;

import io.highwater.broker.log.epoch.LeaderEpochCheckpointFile;
import io.highwater.broker.log.segment.DamagedRange;
import io.highwater.broker.log.segment.LogSegment;
import java.util.List;
import java.util.Optional;

/// Detects corruption in a log's segments, indexes and leader epochs. A [ScrubTask] reads each segment on another
/// thread.
///
/// Thread-safety: none; owned by the log's shard.
public final class LogScrubber {
    private final LocalLog log;

    LogScrubber(LocalLog log) {
        this.log = log;
    }

    /// Prepares a scrub of the first sealed, fully flushed segment with a base offset at or after `fromOffset`, if
    /// any. The caller must close the task after [#scrubbed], or when abandoning it.
    public Optional<ScrubTask> prepare(long fromOffset) {
        var segments = log.segments();
        for (var i = segments.floor(fromOffset); i < segments.count() - 1; i++) {
            var segment = segments.get(i);
            var end = segments.get(i + 1).baseOffset();
            if (segment.baseOffset() >= fromOffset && end <= log.durability().recoveryPoint()) {
                return Optional.of(task(segment, end, false));
            }
        }
        return Optional.empty();
    }

    /// Like [#prepare], for the current contents of the active segment, which a quiet log may not roll for days.
    public Optional<ScrubTask> prepareActive(long fromOffset) {
        var active = log.segments().active();
        return active.baseOffset() >= fromOffset && active.size() > 0
                ? Optional.of(task(active, log.nextOffset(), true))
                : Optional.empty();
    }

    private ScrubTask task(LogSegment segment, long end, boolean isActive) {
        var indexes = segment.storedIndexes();
        var aborted = List.copyOf(segment.transactionIndex().entries());
        return new ScrubTask(
                segment.batches().retain(),
                new ScrubTask.Subject(segment, segment.size(), end, isActive, log.cuts(), segment.indexRebuilds()),
                new EpochCheck(log.epochs().copy(), segment.baseOffset()),
                () -> new IndexCheck(
                        segment.baseOffset(),
                        indexes.getFirst().get(),
                        indexes.getLast().get(),
                        aborted));
    }

    /// Applies a scrub's findings: corrupt batches of a sealed segment are withheld from readers, and a wrong
    /// offset index or time index is rebuilt. Other findings are only reported, through `Disk.reportDamage`.
    ///
    /// @return the newly found corrupt ranges
    public List<DamagedRange> scrubbed(ScrubTask task) {
        var segment = log.segments().get(log.segments().floor(task.baseOffset()));
        var subject = task.subject();
        if (!segment.equals(subject.segment()) || subject.cuts() != log.cuts()) {
            return List.of();
        }
        if (task.damage().isEmpty()) {
            judge(task);
        } else if (subject.isActive()) {
            report(task, ". It is repaired from another replica once the segment is sealed");
            return List.of();
        }
        return segment.batches().markDamaged(task.file(), task.damage());
    }

    /// Scrubs the whole log, rebuilds wrong indexes, and reports all findings through `Disk.reportDamage`. Intended
    /// for a small log that no other replica repairs. Blocking; call before a shard owns the log.
    public void verify() {
        var segments = log.segments();
        for (var i = 0; i < segments.count(); i++) {
            var isActive = i == segments.count() - 1;
            var end = isActive ? log.nextOffset() : segments.get(i + 1).baseOffset();
            try (var task = task(segments.get(i), end, isActive)) {
                task.step(Integer.MAX_VALUE);
                if (task.damage().isEmpty()) {
                    judge(task);
                } else {
                    report(task, "");
                }
            }
        }
    }

    private void report(ScrubTask task, String outlook) {
        var first = task.damage().getFirst();
        log.disk()
                .reportDamage(
                        task.subject().segment().batches().path(),
                        "at position %s: %s%s".formatted(first.position(), first.reason(), outlook));
    }

    /// Evaluates the index and leader epoch checks of a segment whose batches are intact.
    private void judge(ScrubTask task) {
        var subject = task.subject();
        task.indexes().ifPresent(indexes -> judge(subject, indexes));
        task.epochs()
                .contradiction()
                .ifPresent(difference -> log.disk()
                        .reportDamage(
                                log.directory().resolve(LeaderEpochCheckpointFile.FILE_NAME),
                                "%s. This file or the batch is wrong; the records are whole and are served"
                                        .formatted(difference)));
    }

    private void judge(ScrubTask.Subject subject, IndexCheck indexes) {
        var segment = subject.segment();
        var hasGrown = subject.isActive() && segment.size() > subject.size();
        // A read may have repaired the indexes since the scrub saw them.
        if (segment.indexRebuilds() == subject.indexRebuilds() && !indexes.findsOffsets(hasGrown)) {
            segment.repairIndexes();
        }
        if (!indexes.findsAborts()) {
            log.disk()
                    .reportDamage(
                            segment.transactionIndex().file(),
                            "it does not fit its segment, so consumers with read_committed may get aborted records or"
                                    + " miss others. Take the partition from another replica");
        }
    }

    /// Whether a segment has known corruption that is not yet repaired.
    public boolean hasDamage() {
        return log.segments().firstDamaged().isPresent();
    }
}
