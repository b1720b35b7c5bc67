package io.highwater.outbox.participant;

/// What a compensation learns about its step. The step can no longer run, so this does not change.
///
/// @param <R> the type of the step's replies
public sealed interface StepOutcome<R> {
    /// The step's code has never run, so there is nothing to undo.
    record NeverTried<R>() implements StepOutcome<R> {}

    /// The step has finished with this reply, which may be a refusal.
    record Done<R>(R reply) implements StepOutcome<R> {}

    /// The step's code has run without finishing. Its changes to this database are rolled back, but another system
    /// may have acted, or may still get the request.
    ///
    /// @param idempotencyKey the key that [SagaSteps#call] has passed to each attempt
    record Unknown<R>(String idempotencyKey) implements StepOutcome<R> {}
}
