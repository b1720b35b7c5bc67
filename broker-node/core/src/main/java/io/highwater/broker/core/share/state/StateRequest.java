package io.highwater.broker.core.share.state;

/// A request to the share coordinator about one share partition. Every request may be retried.
public sealed interface StateRequest {
    /// Resets the state to a start offset. Sent by the group coordinator.
    record Initialize(int stateEpoch, long startOffset) implements StateRequest {}

    /// Reads the state and fences the writes of earlier leaders. Sent by the partition's leader.
    record Read(int leaderEpoch) implements StateRequest {}

    /// Stores a state change. Sent by the leader that has read the state.
    record Write(ShareState change) implements StateRequest {}

    /// Deletes the state. Sent by the group coordinator.
    record Delete() implements StateRequest {}

    /// Reads a summary of the state for admin tools. The result may lack the batches.
    record Summarize() implements StateRequest {}
}
