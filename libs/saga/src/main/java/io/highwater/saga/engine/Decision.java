package io.highwater.saga.engine;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The state machine's result for an event or an operator's action.
public sealed interface Decision {

    /// The saga changed its state, or only recorded the event in its timeline.
    ///
    /// @param commands the commands to send, in order
    /// @param timeline the entries to append to the saga's timeline, in order
    /// @param changed the saga with its new data or replies; null if they are unchanged
    /// @param thrown exceptions from the definition's functions; each has a `CODE_FAILED` timeline entry
    /// @param withdrawals the earlier commands that their participants must block
    record Moved(
            SagaState state,
            List<Command> commands,
            List<TimelineEntry> timeline,
            @Nullable Saga<?> changed,
            List<Throwable> thrown,
            List<Withdrawal> withdrawals)
            implements Decision {
        public Moved {
            withdrawals = List.copyOf(withdrawals);
            commands = List.copyOf(commands);
            timeline = List.copyOf(timeline);
            thrown = List.copyOf(thrown);
        }

        /// Creates a decision without exceptions or withdrawals.
        public Moved(SagaState state, List<Command> commands, List<TimelineEntry> timeline, @Nullable Saga<?> changed) {
            this(state, commands, timeline, changed, List.of(), List.of());
        }

        /// Creates a decision that leaves the data and the replies unchanged.
        public Moved(SagaState state, List<Command> commands, List<TimelineEntry> timeline) {
            this(state, commands, timeline, null);
        }

        /// Returns the saga to pass with the next event, given the saga that this decision was made for.
        @SuppressWarnings("unchecked") // The state machine preserves the data's type.
        public <D> Saga<D> sagaAfter(Saga<D> before) {
            return changed == null ? before : (Saga<D>) changed;
        }
    }

    /// The saga's state does not allow the operator's action, and nothing changed.
    record Refused(String why) implements Decision {}

    /// A message to a participant.
    ///
    /// @param id the message id; unchanged when the command is resent, so that participants can detect duplicates
    /// @param step the name of the command's step, or [SagaDefinition#REJECTION]
    record Command(UUID id, String topic, UUID sagaId, Leg leg, String step, Object message) {}

    /// A request to the participant on this topic not to execute a command.
    record Withdrawal(UUID commandId, String topic) {}
}
