package io.highwater.broker.core.tier;

import org.jspecify.annotations.Nullable;

/// A follower's tiering logic, which only reads the store. It trusts a manifest from its own leader, and reloads it
/// before each action. It compares records before deleting them locally, because leader epochs can repeat after a
/// restore.
public final class TierFollower implements TierRole {
    private static final TierStep WITHOUT_MANIFEST = new TierStep.Blocked(
            "this replica waits for its leader's manifest; check the leader's health, and that all nodes"
                    + " use the same store");

    private final int leaderEpoch;
    private @Nullable Manifest loaded;
    private Manifest inComparison = Manifest.NONE;
    private long sameUpTo;

    /// The log end offset at which the leader reported that the next records are only in the object store.
    private long refusedOffset = -1;

    public TierFollower(int leaderEpoch) {
        this.leaderEpoch = leaderEpoch;
    }

    /// Records that the leader does not serve the records from `offset` on, because they are in the object store.
    public void refused(long offset) {
        refusedOffset = offset;
    }

    @Override
    public void loaded(Manifest manifest) {
        loaded = manifest;
        sameUpTo = 0;
    }

    @Override
    public void compared(TierStep.Compare step, boolean isSame) {
        sameUpTo = step.offset() + 1;
        loaded = isSame ? inComparison : Manifest.NONE;
    }

    @Override
    public TierStep next(TieredLog log, long nowMs) {
        Manifest manifest = loaded;
        loaded = null;
        boolean isBehind = refusedOffset == log.nextOffset();
        if (!log.policy().enabled()
                || (!isBehind && log.retainedFrom(log.highWatermark(), nowMs) <= log.localStartOffset())) {
            return new TierStep.Rest();
        }
        if (manifest == null) {
            return new TierStep.Load();
        }
        if (manifest.revision() == 0) {
            return WITHOUT_MANIFEST;
        }
        if (isBehind) {
            return skip(manifest, log);
        }
        long safeEnd = manifest.leaderEpoch() == leaderEpoch ? manifest.safeEnd(log) : 0;
        long retained = log.retainedFrom(safeEnd, nowMs);
        if (retained <= log.localStartOffset()) {
            return new TierStep.Rest();
        }
        inComparison = manifest;
        return retained <= sameUpTo
                ? new TierStep.DropLocal(retained)
                : new TierStep.Compare(manifest.find(safeEnd - 1).orElseThrow(), safeEnd - 1);
    }

    private TierStep skip(Manifest manifest, TieredLog log) {
        return manifest.leaderEpoch() == leaderEpoch
                        && !manifest.segments().isEmpty()
                        && manifest.endOffset() > log.nextOffset()
                ? new TierStep.Skip(manifest)
                : WITHOUT_MANIFEST;
    }
}
