package io.highwater.saga.engine;

import java.util.UUID;

/// An event that the state machine applies to a saga.
public sealed interface SagaEvent {
    /// A participant replied, or a message for a [Wait] arrived.
    ///
    /// @param message the decoded reply
    /// @param causedBy the id of the command that the message replies to, or [#UNSTATED]
    record Replied(Object message, UUID causedBy) implements SagaEvent {
        /// The `causedBy` of a reply without a causation id. Such a reply is matched by its type.
        public static final UUID UNSTATED = new UUID(0, 0);

        public String name() {
            return message.getClass().getSimpleName();
        }
    }

    /// The time of [SagaState#wakeUp] has been reached. The event has no effect if it is early.
    record DeadlinePassed() implements SagaEvent {}

    /// A request to cancel the saga, which compensates unless its pivot or a retriable step has begun.
    ///
    /// @param reason a human-readable explanation
    /// @param operator the operator who asks, whose reason then stays in the timeline; empty for anyone else
    record CancelRequested(String reason, String operator) implements SagaEvent {
        public CancelRequested(String reason) {
            this(reason, "");
        }

        boolean isByOperator() {
            return !operator.isEmpty();
        }
    }

    /// A start was requested for a saga that already exists.
    record StartedAgain() implements SagaEvent {}
}
