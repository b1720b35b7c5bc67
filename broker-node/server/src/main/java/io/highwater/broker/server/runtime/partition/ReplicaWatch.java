package io.highwater.broker.server.runtime.partition;

/// A follower's standing interest in a partition that is led here. Called on the partition's shard, often: must be
/// cheap while the follower is busy with what it got before.
public interface ReplicaWatch {
    /// There are more records: the follower hears as soon as a trip pays.
    void appended(int bytes);

    /// Records were deleted, or this node leads the partition no longer: the follower should hear soon.
    void urgent();

    /// The high watermark has moved: the follower hears with the next answer.
    void news();
}
