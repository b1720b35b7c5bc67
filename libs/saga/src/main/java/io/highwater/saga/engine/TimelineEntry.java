package io.highwater.saga.engine;

import java.time.Instant;

/// One line of a saga's history.
///
/// @param actor  [#SAGA], or the operator
/// @param step   name of the step that it is about, empty when it is about the whole saga
/// @param detail for people
public record TimelineEntry(Instant at, What what, String actor, String step, String detail) {
    /// The machine acted by itself.
    public static final String SAGA = "saga";

    /// What happened. The names are stored, and shown to operators.
    public enum What {
        STARTED,
        START_IGNORED,
        COMMAND_SENT,
        COMMAND_SENT_AGAIN,
        COMMAND_HELD,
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
        /// It is for a wait that has not begun.
        MESSAGE_KEPT,
        CODE_RAN,
        /// Local code, a function of the definition or a listener of the saga's end threw.
        CODE_FAILED,
        OPERATOR_SIGNALLED,
        /// Its state was made from its commands and replies, after a restore of the database.
        REBUILT
    }
}
