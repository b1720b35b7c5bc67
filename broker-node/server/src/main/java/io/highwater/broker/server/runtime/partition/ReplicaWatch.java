package io.highwater.broker.server.runtime.partition;

/// A follower's standing interest in a partition that is led here. Called on the partition's shard, often: must be
/// cheap while the follower is busy with what it got before.
public interface ReplicaWatch {
    /// The log has more records. Wakes a fetch that waits, unless its [Linger] holds it.
    void appended(int bytes);

    /// The log has a new start, or this node is no longer the leader. Wakes a fetch as [#appended] does.
    void urgent();

    /// The high watermark has moved, or the log has records that no request waits for: they go with the next answer.
    void news();
}
