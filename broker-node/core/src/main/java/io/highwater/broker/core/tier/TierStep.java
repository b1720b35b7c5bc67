package io.highwater.broker.core.tier;

import java.util.List;

/// What a replica does next for its remote tier. It takes one step at a time.
public sealed interface TierStep {
    /// Read the manifest, and tell [TierRole#loaded].
    record Load() implements TierStep {}

    /// Compare the batch at `offset` on the disk with that in the segment, and tell [TierRole#compared].
    record Compare(RemoteLogSegmentMetadata segment, long offset) implements TierStep {}

    /// Ask the controller for a leader epoch above this one. It ignores a leader that has been deposed.
    record RaiseEpoch(int usedEpoch) implements TierStep {}

    /// Replace the manifest that was last loaded or published, and tell [TierLeader#published].
    record Publish(Manifest manifest) implements TierStep {}

    /// As [Publish], after that has failed. If an upload has left the store meanwhile, tell [TierLeader#uploadsLost]
    /// instead: the store may have come back from a backup.
    record Republish(Manifest manifest, List<RemoteLogSegmentMetadata> uploads) implements TierStep {}

    /// Upload from `offset` to the end of its segment, and tell [TierLeader#uploaded].
    record Upload(long offset, long revision) implements TierStep {}

    /// Go through the objects of earlier revisions that this manifest does not name, and tell [TierLeader#swept]. They
    /// can never be published, so this is safe even for a leader that has been deposed.
    record Sweep(Manifest manifest) implements TierStep {}

    /// Take the records before `offset` from readers. They are committed, even if the high watermark has forgotten it.
    record MoveStart(long offset) implements TierStep {}

    /// Drop the local segments before `offset`.
    record DropLocal(long offset) implements TierStep {}

    /// Empty the log, and go on behind the last segment of the manifest.
    record Skip(Manifest manifest) implements TierStep {}

    /// Tell the operator, and try again later.
    record Blocked(String reason) implements TierStep {}

    /// Nothing, until the log changes or some time has passed.
    record Rest() implements TierStep {}
}
