package io.highwater.saga.engine;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What the machine decided about an event.
public sealed interface Decision {

    /// The saga moved, or took note.
    ///
    /// @param commands to send, in this order
    /// @param timeline to append to the saga's history, in this order
    /// @param changed  the saga with new data or replies; null when they are as before
    /// @param thrown   by functions of the definition; the timeline has each as `CODE_FAILED`
    record Moved(
            SagaState state,
            List<Command> commands,
            List<TimelineEntry> timeline,
            @Nullable Saga<?> changed,
            List<Throwable> thrown)
            implements Decision {
        public Moved {
            commands = List.copyOf(commands);
            timeline = List.copyOf(timeline);
            thrown = List.copyOf(thrown);
        }

        /// Nothing was thrown.
        public Moved(SagaState state, List<Command> commands, List<TimelineEntry> timeline, @Nullable Saga<?> changed) {
            this(state, commands, timeline, changed, List.of());
        }

        /// With the data and the replies as before.
        public Moved(SagaState state, List<Command> commands, List<TimelineEntry> timeline) {
            this(state, commands, timeline, null);
        }

        /// The saga for the next event.
        ///
        /// @param before the one that this decision is about
        @SuppressWarnings("unchecked") // The machine keeps the type of the data.
        public <D> Saga<D> sagaAfter(Saga<D> before) {
            return changed == null ? before : (Saga<D>) changed;
        }
    }

    /// An operator asked for what this state does not allow; nothing changed.
    record Refused(String why) implements Decision {}

    /// A message to a participant.
    ///
    /// @param id the same each time this command of this saga is sent, so that participants can tell
    /// @param step the name of its step, or [SagaDefinition#REJECTION]
    record Command(UUID id, String topic, UUID sagaId, Leg leg, String step, Object message) {}
}
