package io.highwater.broker.core.replication;

import java.util.Map;

/// An input to the state machine of a partition's leader.
public sealed interface ReplicationEvent {
    /// Records were appended to the leader's log.
    ///
    /// @param nextOffset the new log end offset
    record Appended(long nextOffset, long nowMs) implements ReplicationEvent {}

    /// The leader's records are as durable as the partition's flush mode requires: on disk, or in the page cache.
    ///
    /// @param nextOffset the offset after the last durable record
    record Durable(long nextOffset) implements ReplicationEvent {}

    /// A follower has fetched from `offset`, which acknowledges all earlier records. Must not be reported for a
    /// follower whose log has diverged, because it would acknowledge different records.
    ///
    /// @param brokerEpoch the follower's broker epoch, -1 if the request has none
    /// @param leaderEpoch the current leader epoch, as known to the follower
    record Fetched(int replica, long brokerEpoch, int leaderEpoch, long offset, long nowMs)
            implements ReplicationEvent {}

    /// The controller has changed the partition state, on the leader's proposal or on its own. This must come from
    /// the metadata image, so that the ISR changes together with the topic's configs, above all
    /// `min.insync.replicas`.
    record Decided(PartitionState state, long nowMs) implements ReplicationEvent {}

    /// The controller has rejected the proposal. A delayed earlier request with the same proposal may still reach
    /// it.
    ///
    /// @param partitionEpoch the epoch of the state that was to be changed
    record Refused(int partitionEpoch, long nowMs) implements ReplicationEvent {}

    /// The brokers that may be in the ISR: registered, not fenced, and not shutting down.
    ///
    /// @param epochs the broker epochs by node id
    record Brokers(Map<Integer, Long> epochs, long nowMs) implements ReplicationEvent {
        public Brokers {
            epochs = Map.copyOf(epochs);
        }
    }

    /// Time has passed, so replicas may have fallen behind. Must be sent several times within the maximum lag.
    record Tick(long nowMs) implements ReplicationEvent {}
}
