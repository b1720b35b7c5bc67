package io.highwater.saga.engine;

/// An operator acts on a saga.
///
/// @param step     only if this step is awaited, so that a saga that has moved on meanwhile is left alone. Of steps
///                 that run in parallel, only this one is retried or skipped. A [ForEach] step stands for all its
///                 awaited elements, and `book-hotel[3]` for one. Empty for any
/// @param operator name of the operator
/// @param reason   why, for the audit
public record Operation(Action action, String step, String operator, String reason) {
    public Operation {
        if (operator.isBlank() || reason.isBlank()) {
            throw new IllegalArgumentException("an operation needs an operator and a reason");
        }
    }

    public Operation(Action action, String operator, String reason) {
        this(action, "", operator, reason);
    }

    /// What operators can do.
    public enum Action {
        /// Send the awaited commands again, with all attempts anew.
        RETRY,
        /// Compensate. Only until the pivot is sent.
        COMPENSATE,
        /// Go on without the awaited reply, because the step was done by hand. See [Exchange#skippable].
        SKIP_STEP,
        /// Send nothing until resumed; replies still count.
        SUSPEND,
        /// Go on.
        RESUME
    }
}
