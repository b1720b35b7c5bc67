package io.highwater.broker.server.runtime.partition;

/// A follower's subscription to changes of a partition that this node leads. It is called frequently on the partition's
/// shard, so it must be cheap while the follower is processing its last response.
public interface ReplicaWatch {
    /// The log has more records. Wakes a fetch that waits, unless its [Linger] holds it.
    void appended(int bytes);

    /// The log has a new start, or this node is no longer the leader. Wakes a fetch as [#appended] does.
    void urgent();

    /// The high watermark has moved, or the log has records that no request waits for: they go with the next answer.
    void news();
}
