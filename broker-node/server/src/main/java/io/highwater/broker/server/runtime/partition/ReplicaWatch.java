package io.highwater.broker.server.runtime.partition;

/// A follower's subscription to changes of a partition that this node leads. It is called frequently on the partition's
/// shard, so it must be cheap while the follower is processing its last response.
public interface ReplicaWatch {
    /// Called after an append. Wakes a parked fetch, unless its [Linger] delays it.
    void appended(int bytes);

    /// Wakes a fetch like [#appended], for example when the log start offset has moved or this node stops leading.
    void urgent();

    /// Marks a new high watermark or deferred records for the next response, without waking a fetch.
    void news();
}
