package io.highwater.saga.engine;

/// An operator's action on a saga.
///
/// @param step the step that must be awaited, so that a saga that has advanced meanwhile is not affected; empty for
///     any. Among parallel steps, only this one is retried or skipped. A [ForEach] step stands for all its awaited
///     elements, and `book-hotel[3]` for one
/// @param operator the name of the operator
/// @param reason the justification, which is recorded in the timeline and nowhere else
public record Operation(Action action, String step, String operator, String reason) {
    public Operation {
        if (operator.isBlank() || reason.isBlank()) {
            throw new IllegalArgumentException("an operation needs an operator and a reason");
        }
    }

    public Operation(Action action, String operator, String reason) {
        this(action, "", operator, reason);
    }

    /// The actions that are available to operators.
    public enum Action {
        /// Resends the awaited commands, and resets their attempt counts.
        RETRY,
        /// Starts compensation. Only allowed until the pivot is sent.
        COMPENSATE,
        /// Continues without the awaited reply, because the step was done manually, and withdraws its command. See
        /// [Exchange#skippable].
        SKIP_STEP,
        /// Stops sending commands until the saga is resumed. Replies are still applied.
        SUSPEND,
        /// Resumes a suspended saga.
        RESUME,
        /// Confirms that a skipped step that ran after all has been dealt with, or discards the early messages for
        /// which a wait's function throws.
        RESOLVE
    }
}
