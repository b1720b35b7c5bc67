package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Decision.Refused;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.List;

/// Handles events for an ended saga by only recording them. Needs no definition, which may have been removed.
public final class EndedSaga {
    private static final String WHY = "the saga has ended";

    /// The result of every [Operation] on an ended saga.
    public static final Refused REFUSAL = new Refused(WHY);

    private EndedSaga() {}

    public static Moved on(SagaState state, SagaEvent event, Instant now) {
        List<TimelineEntry> noted = switch (event) {
            case SagaEvent.Replied reply -> note(now, What.ANSWER_IGNORED, reply.name() + ": " + WHY);
            case SagaEvent.CancelRequested ignored -> note(now, What.CANCEL_IGNORED, WHY);
            case SagaEvent.StartedAgain ignored -> note(now, What.START_IGNORED, SagaEventHandler.STARTED_BEFORE);
            case SagaEvent.DeadlinePassed ignored -> List.of();
        };
        return new Moved(state, List.of(), noted);
    }

    private static List<TimelineEntry> note(Instant now, What what, String detail) {
        return List.of(new TimelineEntry(now, what, TimelineEntry.SAGA, "", detail));
    }
}
