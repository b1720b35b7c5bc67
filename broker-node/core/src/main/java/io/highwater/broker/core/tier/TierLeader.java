package io.highwater.broker.core.tier;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The leader's part in tiering. It first claims the manifest by writing its epoch there; after that no write of an
/// earlier leader succeeds. Then it keeps two orders:
///
/// ```
/// upload ──▶ publish ──▶ drop from the disk
/// move the start ──▶ publish ──▶ delete from the store
/// ```
public final class TierLeader implements TierRole {
    /// A backlog is published in portions, because each write repeats the whole manifest.
    private static final long PORTION_BYTES = 64L * 1024 * 1024;

    /// Bounds the manifest, which is held and written as a whole, to about 5 MB.
    static final int MAX_SEGMENTS = 100_000;

    private final int leaderEpoch;
    private final List<RemoteSegment> unpublished = new ArrayList<>();

    /// Null while it is unknown, as after a write without an answer.
    private @Nullable Manifest manifest;

    private boolean isClaimed;
    private boolean isSweepDue;
    private boolean awaitsUpload;

    public TierLeader(int leaderEpoch) {
        this.leaderEpoch = leaderEpoch;
    }

    @Override
    public void loaded(Manifest found) {
        manifest = found;
        isClaimed = false;
        isSweepDue = found.revision() > 0;
    }

    public void published(Manifest written) {
        manifest = written;
        isClaimed = true;
    }

    public void uploaded(RemoteSegment segment) {
        unpublished.add(segment);
        awaitsUpload = false;
    }

    public void swept() {
        isSweepDue = false;
    }

    @Override
    public TierStep next(TieredLog log, long nowMs) {
        Manifest known = manifest;
        if (known == null) {
            return new TierStep.Load();
        }
        if (known.leaderEpoch() > leaderEpoch) {
            return blocked(
                    "the store knows a later leader; if this lasts, give copies of this cluster a prefix of their own");
        }
        if (!log.policy().enabled()) {
            return discard(known, log);
        }
        return isClaimed ? maintain(known, log, nowMs) : claim(known, log);
    }

    // --- taking over

    private TierStep claim(Manifest found, TieredLog log) {
        List<RemoteSegment> wanted = from(log.startOffset(), found.segments());
        List<RemoteSegment> ours = wanted.reversed().stream()
                .dropWhile(segment -> !segment.belongsTo(log))
                .toList()
                .reversed();
        // After an unclean election the manifest's offsets may mean other records than those in this log.
        long shared = Math.max(log.localStartOffset(), log.endOfEpoch(found.leaderEpoch()));
        long start = ours.isEmpty() ? Math.min(found.startOffset(), shared) : found.startOffset();
        if (start > log.startOffset()) {
            return start <= log.highWatermark() ? new TierStep.MoveStart(start) : new TierStep.Rest();
        }
        long end = ours.isEmpty() ? log.startOffset() : ours.getLast().endOffset();
        if (end < log.localStartOffset()) {
            return log.localStartOffset() <= found.discardedEnd()
                    ? new TierStep.MoveStart(log.localStartOffset())
                    : blocked(
                            ("offsets %s to %s are neither on this disk nor in the store; correct the store's settings"
                                            + " or restore the manifest, or give up all before offset %s with"
                                            + " kafka-delete-records.sh")
                                    .formatted(end, log.localStartOffset() - 1, log.localStartOffset()));
        }
        List<RemoteSegment> abandoned = concat(found.abandoned(), wanted.subList(ours.size(), wanted.size()));
        return publish(found, log, Math.min(found.discardedEnd(), shared), ours, abandoned);
    }

    // --- in office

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
        List<RemoteSegment> abandoned = own.abandoned().stream()
                .filter(segment -> !log.policy().isTooOld(segment, nowMs))
                .toList();
        boolean shrinks = log.startOffset() > own.startOffset()
                || abandoned.size() < own.abandoned().size();
        isSweepDue |= shrinks;
        if (shrinks || isPortionComplete(canUpload)) {
            return publish(own, log, own.discardedEnd(), concat(own.segments(), unpublished), abandoned);
        }
        return canUpload ? upload(own, end) : sweepOrRest(own);
    }

    private TierStep upload(Manifest own, long offset) {
        if (own.segments().size() >= MAX_SEGMENTS && !isSweepDue) {
            return new TierStep.Blocked(
                    "the store has %s segments of it; lower its retention, and let its segments grow larger"
                            .formatted(MAX_SEGMENTS));
        }
        // While both are due they take turns: one may fail for want of a right, the other because the store is full.
        awaitsUpload = !isSweepDue || (!awaitsUpload && own.segments().size() < MAX_SEGMENTS);
        return awaitsUpload ? new TierStep.Upload(offset, own.revision()) : new TierStep.Sweep(own);
    }

    private boolean isPortionComplete(boolean canUpload) {
        return !unpublished.isEmpty()
                && (!canUpload
                        || awaitsUpload
                        || unpublished.stream()
                                        .mapToLong(RemoteSegment::sizeInBytes)
                                        .sum()
                                >= PORTION_BYTES);
    }

    /// Retention over both tiers. What is to be uploaded does not expire before it has been.
    private static long retainedFrom(Manifest own, TieredLog log, long nowMs) {
        TieredLog.Policy policy = log.policy();
        if (own.segments().isEmpty()) {
            return policy.copies() ? 0 : log.retainedFrom(log.highWatermark(), nowMs);
        }
        long excess = policy.retentionBytes() < 0
                ? -1
                : own.sizeInBytes() + log.bytesFrom(own.endOffset()) - policy.retentionBytes();
        long start = 0;
        for (RemoteSegment segment : own.segments()) {
            excess -= segment.sizeInBytes();
            if (segment.endOffset() > log.highWatermark() || (excess < 0 && !policy.isTooOld(segment, nowMs))) {
                break;
            }
            start = segment.endOffset();
        }
        return start;
    }

    /// Tiering is switched off. The manifest stays: it fences, and tells a replica that missed this why records are
    /// gone.
    private TierStep discard(Manifest known, TieredLog log) {
        if (known.segments().isEmpty() && known.abandoned().isEmpty() && unpublished.isEmpty()) {
            return sweepOrRest(known);
        }
        isSweepDue = true;
        return publish(known, log, Math.max(known.discardedEnd(), known.endOffset()), List.of(), List.of());
    }

    // --- steps

    private TierStep publish(
            Manifest before,
            TieredLog log,
            long discardedEnd,
            List<RemoteSegment> segments,
            List<RemoteSegment> abandoned) {
        manifest = null;
        unpublished.clear();
        long start = log.startOffset();
        return new TierStep.Publish(new Manifest(
                before.revision() + 1, leaderEpoch, start, discardedEnd, from(start, segments), abandoned));
    }

    private TierStep sweepOrRest(Manifest known) {
        return isSweepDue ? new TierStep.Sweep(known) : new TierStep.Rest();
    }

    private TierStep blocked(String reason) {
        manifest = null;
        return new TierStep.Blocked(reason);
    }

    private static List<RemoteSegment> from(long offset, List<RemoteSegment> segments) {
        return segments.stream()
                .dropWhile(segment -> segment.endOffset() <= offset)
                .toList();
    }

    private static List<RemoteSegment> concat(List<RemoteSegment> first, List<RemoteSegment> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }
}
