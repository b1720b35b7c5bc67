package io.highwater.broker.core.tier;

import java.util.List;

/// The next tiering action of a replica. The host executes one step at a time.
public sealed interface TierStep {
    /// Read the manifest, then call [TierRole#loaded].
    record Load() implements TierStep {}

    /// Compare the local batch at `offset` with the one in the remote segment, then call [TierRole#compared].
    record Compare(RemoteLogSegmentMetadata segment, long offset) implements TierStep {}

    /// Request a leader epoch above `usedEpoch` from the controller, which ignores a deposed leader.
    record RaiseEpoch(int usedEpoch) implements TierStep {}

    /// Replace the manifest that was last loaded or published, then call [TierLeader#published].
    record Publish(Manifest manifest) implements TierStep {}

    /// Retry a failed [Publish]. If an upload is missing from the store by now, call [TierLeader#uploadsLost]
    /// instead: the store may have been restored from a backup.
    record Republish(Manifest manifest, List<RemoteLogSegmentMetadata> uploads) implements TierStep {}

    /// Upload the records from `offset` to the end of their segment, then call [TierLeader#uploaded].
    record Upload(long offset, long revision) implements TierStep {}

    /// Process the objects of earlier revisions that this manifest does not list, then call [TierLeader#swept].
    /// They can never be published, so this is safe even for a deposed leader.
    record Sweep(Manifest manifest) implements TierStep {}

    /// Advance the log start offset to `offset`. Earlier records are committed, even if the high watermark is
    /// lower.
    record MoveStart(long offset) implements TierStep {}

    /// Delete the local segments before `offset`.
    record DropLocal(long offset) implements TierStep {}

    /// Empty the local log, and continue after the manifest's last segment.
    record Skip(Manifest manifest) implements TierStep {}

    /// Report the reason to the operator, and retry later.
    record Blocked(String reason) implements TierStep {}

    /// Do nothing until the log changes or some time has passed.
    record Rest() implements TierStep {}
}
