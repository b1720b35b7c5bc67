package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Decision.Refused;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Handles events for an ended saga by recording them. Needs no definition, which may have been removed.
public final class EndedSaga {
    private static final String WHY = "the saga has ended";

    /// The result of an [Operation] or a signal that an ended saga has no use for.
    public static final Refused REFUSAL = new Refused(WHY);

    private EndedSaga() {}

    /// Records an event like [#on(SagaState, SagaEvent, Instant)], unless it shows that a skipped step has run.
    ///
    /// @param definition null if this instance lacks it
    public static Moved on(
            @Nullable SagaDefinition<?> definition, UUID sagaId, SagaState state, SagaEvent event, Instant now) {
        if (!(event instanceof SagaEvent.Replied reply)) {
            return on(state, event, now);
        }
        var answered = QueuedCommands.afterLateReply(definition, sagaId, state, reply);
        return new WithdrawnCommands(answered, now)
                .replied(definition, sagaId, reply)
                .orElseGet(() -> on(answered, event, now));
    }

    /// Resolves a skipped step that has run after all, and refuses every other operation.
    public static Decision operate(SagaState state, Operation operation, Instant now) {
        var resolved = new WithdrawnCommands(state, now).resolved(operation);
        return resolved.isPresent() ? resolved.get() : REFUSAL;
    }

    /// Returns the steps for which [#operate] allows the action.
    public static List<String> stepsFor(Operation.Action action, SagaState state) {
        return action == Operation.Action.RESOLVE
                ? state.ranAfterSkip().stream().map(SagaState.Withdrawn::step).toList()
                : List.of();
    }

    public static Moved on(SagaState state, SagaEvent event, Instant now) {
        List<TimelineEntry> noted = switch (event) {
            case SagaEvent.Replied reply -> note(now, What.ANSWER_IGNORED, reply.name() + ": " + WHY);
            case SagaEvent.CancelRequested _ -> note(now, What.CANCEL_IGNORED, WHY);
            case SagaEvent.StartedAgain _ -> note(now, What.START_IGNORED, SagaEventHandler.STARTED_BEFORE);
            case SagaEvent.DeadlinePassed _ -> List.of();
        };
        return new Moved(state, List.of(), noted);
    }

    private static List<TimelineEntry> note(Instant now, What what, String detail) {
        return List.of(new TimelineEntry(now, what, TimelineEntry.SAGA, "", detail));
    }
}
