package io.highwater.saga.engine;

/// The summary of a saga's state. See [SagaState] for the transitions.
public enum SagaStatus {
    RUNNING,
    COMPENSATING,
    SUSPENDED,
    NEEDS_OPERATOR,
    COMPLETED,
    REJECTED,
    /// The saga is in a [Wait] of its definition. This does not indicate a problem.
    WAITING;

    /// Whether the saga has ended. Only a skipped step that runs after all can still change its status.
    public boolean isFinal() {
        return this == COMPLETED || this == REJECTED;
    }
}
