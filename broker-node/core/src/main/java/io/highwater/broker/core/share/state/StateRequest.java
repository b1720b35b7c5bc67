package io.highwater.broker.core.share.state;

/// What a share coordinator is asked about one share partition. Each may be repeated.
public sealed interface StateRequest {
    /// From the group's coordinator: the partition begins anew.
    record Initialize(int stateEpoch, long startOffset) implements StateRequest {}

    /// From the partition's leader. Earlier leaders cannot write afterwards.
    record Read(int leaderEpoch) implements StateRequest {}

    /// From the leader that has read the state.
    record Write(ShareState change) implements StateRequest {}

    /// From the group's coordinator.
    record Delete() implements StateRequest {}

    /// For tools. The answer may lack the batches.
    record Summarize() implements StateRequest {}
}
