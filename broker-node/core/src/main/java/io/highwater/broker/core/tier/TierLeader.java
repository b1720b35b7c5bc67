package io.highwater.broker.core.tier;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The leader's tiering logic. It first claims the manifest by writing its leader epoch there, which fences the writes
/// of earlier leaders. It then always works in these two orders:
///
/// ```
/// upload ──▶ publish ──▶ delete from the disk
/// advance the log start offset ──▶ publish ──▶ delete from the store
/// ```
///
/// A restore or an unclean election can roll the log back. If the store has all the log's records and more, the log
/// continues after them. If the two have diverged, the log wins, and the store's other segments are abandoned.
public final class TierLeader implements TierRole {
    /// The portion size in which an upload backlog is published, because each write repeats the whole manifest.
    private static final long PORTION_BYTES = 64L * 1024 * 1024;

    /// Bounds the manifest, which is held and written as a whole, to about 5 MB.
    static final int MAX_SEGMENTS = 100_000;

    private final int leaderEpoch;
    private final List<RemoteLogSegmentMetadata> unpublished = new ArrayList<>();

    /// Segments that a sweep has found, and that have yet to be listed as abandoned.
    private final List<RemoteLogSegmentMetadata> strays = new ArrayList<>();

    /// The stored manifest; null while it is unknown, such as after a write without a response.
    private @Nullable Manifest manifest;

    /// The unconfirmed manifest write with new segments, or null if there is none.
    private @Nullable Attempt attempt;

    private Comparison comparison = new Comparison();
    private boolean isClaimed;
    private boolean wasClaimed;
    private boolean isSweepDue;
    private boolean sweepAwaitsUpload;
    private boolean awaitsUpload;

    /// A pending manifest write. Only the successor of `replaced` can publish the uploads, so a failed write is
    /// retried while the store still has that manifest: claiming the manifest again would discard all the uploads.
    private record Attempt(Manifest replaced, TierStep.Republish repetition) {}

    public TierLeader(int leaderEpoch) {
        this.leaderEpoch = leaderEpoch;
    }

    @Override
    public void loaded(Manifest found) {
        if (attempt != null && !attempt.replaced.equals(found)) {
            attempt = null;
        }
        manifest = found;
        isClaimed = false;
        comparison = new Comparison();
        isSweepDue = found.revision() > 0;
    }

    @Override
    public void compared(TierStep.Compare step, boolean isSame) {
        comparison.compared(step, isSame);
    }

    /// Whether this leader has written a manifest, which therefore matches its log.
    public boolean hasClaimed() {
        return wasClaimed;
    }

    public void published(Manifest written) {
        manifest = written;
        attempt = null;
        isClaimed = true;
        wasClaimed = true;
    }

    public void uploaded(RemoteLogSegmentMetadata segment) {
        unpublished.add(segment);
        awaitsUpload = false;
    }

    public void uploadsLost() {
        attempt = null;
    }

    public void swept(SweepResult result) {
        strays.addAll(result.strays());
        isSweepDue = !result.isComplete();
        sweepAwaitsUpload = result.awaitsUpload();
    }

    @Override
    public TierStep next(TieredLog log, long nowMs) {
        Manifest known = manifest;
        if (known == null) {
            return new TierStep.Load();
        }
        if (attempt != null) {
            manifest = null;
            return attempt.repetition;
        }
        if (known.leaderEpoch() > leaderEpoch) {
            return wasClaimed
                    ? blocked(
                            "the manifest in the object store has a later leader epoch; if this persists, give each copy of this cluster its own prefix")
                    : new TierStep.RaiseEpoch(known.leaderEpoch());
        }
        if (isClaimed) {
            return log.policy().enabled() ? maintain(known, log, nowMs) : discard(known, log, nowMs);
        }
        List<RemoteLogSegmentMetadata> wanted = from(log.startOffset(), known.segments());
        return comparison.next(wanted, log).orElseGet(() -> takeOver(known, wanted, log, nowMs));
    }

    // --- taking over

    private TierStep takeOver(Manifest found, List<RemoteLogSegmentMetadata> wanted, TieredLog log, long nowMs) {
        List<RemoteLogSegmentMetadata> shared = comparison.shared(wanted, log);
        List<RemoteLogSegmentMetadata> others = wanted.subList(shared.size(), wanted.size());
        if (others.isEmpty() && !found.isAheadOf(log)) {
            return log.policy().enabled() ? claim(found, shared, others, log, nowMs) : discard(found, log, nowMs);
        }
        if (!log.policy().enabled()) {
            return blocked("tiering is off, but the store has records that this log does not know; set"
                    + " remote.storage.enable=true, or delete the partition's folder in the store");
        }
        if (found.leaderEpoch() == leaderEpoch) {
            // Followers would mistake a manifest with the same epoch for this leader's.
            return new TierStep.RaiseEpoch(leaderEpoch);
        }
        boolean isOnlyBehind = shared.isEmpty()
                ? log.localStartOffset() == log.nextOffset()
                        && others.getFirst().baseOffset() >= log.nextOffset()
                : shared.getLast().endOffset() >= log.nextOffset();
        return isOnlyBehind ? new TierStep.Skip(found) : claim(found, shared, others, log, nowMs);
    }

    private TierStep claim(
            Manifest found,
            List<RemoteLogSegmentMetadata> shared,
            List<RemoteLogSegmentMetadata> others,
            TieredLog log,
            long nowMs) {
        long localStart = log.localStartOffset();
        // Without a shared segment, the manifest's offsets may refer to other records than the local ones.
        long start = shared.isEmpty() ? Math.min(found.startOffset(), localStart) : found.startOffset();
        if (start > log.startOffset()) {
            return new TierStep.MoveStart(start);
        }
        long end = shared.isEmpty() ? log.startOffset() : shared.getLast().endOffset();
        if (end < localStart) {
            // Without auxiliary state, the gap stems from a crash between a deletion and its checkpoint.
            return localStart <= found.discardedEnd() || (!log.hasAuxState() && others.isEmpty())
                    ? new TierStep.MoveStart(localStart)
                    : blocked(gap(end, localStart, !others.isEmpty()));
        }
        isSweepDue = true;
        long discardedEnd = Math.min(found.discardedEnd(), log.nextOffset());
        // A diverged history is abandoned whole: this log's start offset does not apply to its records.
        List<RemoteLogSegmentMetadata> abandoned = shared.isEmpty() && !others.isEmpty() ? found.segments() : others;
        return publish(found, log, discardedEnd, shared, concat(found.abandoned(), abandoned), nowMs);
    }

    private static String gap(long from, long end, boolean hasOtherRecords) {
        return "offsets %s to %s %s, or give up all before offset %s with kafka-delete-records.sh"
                .formatted(
                        from,
                        end - 1,
                        hasOtherRecords
                                ? "are not on this disk, and the store has those of another history; restore the disks that wrote to it last"
                                : "are neither on this disk nor in the store; correct the store's settings or restore the manifest",
                        end);
    }

    // --- after the claim

    private TierStep maintain(Manifest own, TieredLog log, long nowMs) {
        long start = retainedFrom(own, log, nowMs);
        if (start > log.startOffset()) {
            return new TierStep.MoveStart(start);
        }
        long localStart = log.retainedFrom(own.safeEnd(log), nowMs);
        if (localStart > log.localStartOffset()) {
            return new TierStep.DropLocal(localStart);
        }
        long end =
                unpublished.isEmpty() ? own.endOffset() : unpublished.getLast().endOffset();
        boolean canUpload = log.policy().copies() && log.canUpload(end);
        List<RemoteLogSegmentMetadata> abandoned = own.abandoned().stream()
                .filter(segment -> !log.policy().isTooOld(segment, nowMs))
                .toList();
        boolean shrinks = log.startOffset() > own.startOffset()
                || abandoned.size() < own.abandoned().size();
        if (shrinks || !strays.isEmpty() || isPortionComplete(canUpload)) {
            isSweepDue |= shrinks || sweepAwaitsUpload;
            return publish(
                    own,
                    log,
                    own.discardedEnd(),
                    concat(own.segments(), unpublished),
                    concat(abandoned, strays),
                    nowMs);
        }
        return canUpload ? upload(own, end) : sweepOrRest(own);
    }

    private TierStep upload(Manifest own, long offset) {
        if (own.segments().size() >= MAX_SEGMENTS && !isSweepDue) {
            return new TierStep.Blocked(
                    "the object store has the maximum of %s segments of this partition; lower the topic's retention, and increase its segment size"
                            .formatted(MAX_SEGMENTS));
        }
        // Alternate while both are due: a sweep may fail for lack of a permission, an upload on a full store.
        awaitsUpload = !isSweepDue || (!awaitsUpload && own.segments().size() < MAX_SEGMENTS);
        return awaitsUpload ? new TierStep.Upload(offset, own.revision()) : new TierStep.Sweep(own);
    }

    private boolean isPortionComplete(boolean canUpload) {
        return !unpublished.isEmpty()
                && (!canUpload
                        || awaitsUpload
                        || unpublished.stream()
                                        .mapToLong(RemoteLogSegmentMetadata::sizeInBytes)
                                        .sum()
                                >= PORTION_BYTES);
    }

    /// Returns the start offset under retention across both tiers. Records never expire before their upload.
    private static long retainedFrom(Manifest own, TieredLog log, long nowMs) {
        TieredLog.Policy policy = log.policy();
        if (own.segments().isEmpty()) {
            return policy.copies() ? 0 : log.retainedFrom(log.highWatermark(), nowMs);
        }
        long excess = policy.retentionBytes() < 0
                ? -1
                : own.sizeInBytes() + log.bytesFrom(own.endOffset()) - policy.retentionBytes();
        long start = 0;
        for (RemoteLogSegmentMetadata segment : own.segments()) {
            excess -= segment.sizeInBytes();
            if (segment.endOffset() > log.highWatermark() || (excess < 0 && !policy.isTooOld(segment, nowMs))) {
                break;
            }
            start = segment.endOffset();
        }
        return start;
    }

    /// Discards the remote segments after tiering is disabled. The manifest stays, for fencing and so that a
    /// replica that missed the change can see why records are missing.
    private TierStep discard(Manifest known, TieredLog log, long nowMs) {
        if (known.segments().isEmpty() && known.abandoned().isEmpty() && unpublished.isEmpty()) {
            return sweepOrRest(known);
        }
        isSweepDue = true;
        return publish(known, log, Math.max(known.discardedEnd(), known.endOffset()), List.of(), List.of(), nowMs);
    }

    // --- steps

    private TierStep publish(
            Manifest before,
            TieredLog log,
            long discardedEnd,
            List<RemoteLogSegmentMetadata> segments,
            List<RemoteLogSegmentMetadata> abandoned,
            long nowMs) {
        // The manifest may be an old copy. If a revision were reused, uploads would overwrite objects.
        long revision = Math.max(before.revision() + 1, nowMs);
        long start = log.startOffset();
        var next = new Manifest(revision, leaderEpoch, start, discardedEnd, from(start, segments), abandoned);
        List<RemoteLogSegmentMetadata> uploads = segments.isEmpty() ? List.of() : from(start, unpublished);
        attempt = uploads.isEmpty() ? null : new Attempt(before, new TierStep.Republish(next, uploads));
        manifest = null;
        unpublished.clear();
        strays.clear();
        return new TierStep.Publish(next);
    }

    private TierStep sweepOrRest(Manifest known) {
        return isSweepDue ? new TierStep.Sweep(known) : new TierStep.Rest();
    }

    private TierStep blocked(String reason) {
        manifest = null;
        return new TierStep.Blocked(reason);
    }

    private static List<RemoteLogSegmentMetadata> from(long offset, List<RemoteLogSegmentMetadata> segments) {
        return segments.stream()
                .dropWhile(segment -> segment.endOffset() <= offset)
                .toList();
    }

    private static List<RemoteLogSegmentMetadata> concat(
            List<RemoteLogSegmentMetadata> first, List<RemoteLogSegmentMetadata> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }
}
