package io.highwater.saga.engine;

import java.time.Instant;

/// One entry in a saga's timeline.
///
/// @param actor [#SAGA], or the operator's name
/// @param step the name of the step concerned; empty if the entry concerns the whole saga
/// @param detail a human-readable explanation
public record TimelineEntry(Instant at, What what, String actor, String step, String detail) {
    /// The actor of entries that no operator has caused.
    public static final String SAGA = "saga";

    /// The kind of an entry. The names are stored in the database, and shown to operators.
    public enum What {
        STARTED,
        START_IGNORED,
        COMMAND_SENT,
        COMMAND_SENT_AGAIN,
        COMMAND_HELD,
        /// A command waits behind others that its participant is answering, so it does not time out.
        COMMAND_QUEUED,
        STEP_SUCCEEDED,
        STEP_REFUSED,
        STEP_COMPENSATED,
        ANSWER_IGNORED,
        ANSWER_OVERDUE,
        EXPIRED,
        CANCEL_ACCEPTED,
        CANCEL_IGNORED,
        /// Compensation begins.
        TURNED_BACK,
        OPERATOR_NEEDED,
        OPERATOR_RETRIED,
        OPERATOR_COMPENSATED,
        OPERATOR_SKIPPED,
        SUSPENDED,
        RESUMED,
        COMPLETED,
        REJECTED,
        DATA_CHANGED,
        STEP_OMITTED,
        WAIT_BEGAN,
        WAIT_ENDED,
        /// A message arrived early, and is kept for a wait that has not begun.
        MESSAGE_KEPT,
        CODE_RAN,
        /// A local step, a function of the definition or a `SagaEnded` listener threw an exception.
        CODE_FAILED,
        OPERATOR_SIGNALLED,
        /// The saga's state was rebuilt from its commands and replies after a database restore.
        REBUILT,
        /// An operator has dealt with a skipped step that ran after all, or has discarded an unusable input.
        OPERATOR_RESOLVED
    }
}
