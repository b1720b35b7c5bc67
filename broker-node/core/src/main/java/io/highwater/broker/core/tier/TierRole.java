package io.highwater.broker.core.tier;

/// A replica's tiering logic for one leader epoch. The host does not report failed steps: the missing result determines
/// the next step.
///
/// Thread-safety: none; owned by the partition's shard.
public sealed interface TierRole permits TierLeader, TierFollower {
    TierStep next(TieredLog log, long nowMs);

    void loaded(Manifest manifest);

    void compared(TierStep.Compare step, boolean isSame);
}
