package io.highwater.saga.engine;

import io.highwater.saga.engine.ParticipantProgress.Answer;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.SagaState.Sent;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Keeps the timers of a command from firing while it waits behind others. Each answer to an earlier command counts as
/// if this one had only then been sent, so a participant that falls silent still has the whole [RetryPolicy].
///
/// Lives for one call; not thread-safe.
record QueuedCommands<D>(DecisionBuilder<D> decision, ParticipantProgress progress) {

    /// Keeps waits that are each too short for a timeout from using up the deadline. A saga that is young, or whose
    /// commands are answered quickly, need not ask.
    void beforeReply() {
        var timing = decision.definition().timing();
        if (!timing.isDeadlineStrict()
                && decision.isExpiredAt(decision.now().plus(timing.deadline().dividedBy(2)))) {
            postpone(this::isSlow);
        }
    }

    private boolean isSlow(Awaiting awaited) {
        var half = decision.definition()
                .retryPolicy(awaited.leg(), awaited.step())
                .first()
                .dividedBy(2);
        return decision.sent(awaited)
                .filter(it -> !it.at().plus(half).isAfter(decision.now()))
                .isPresent();
    }

    /// Postpones the timers of the awaited commands whose participant has answered an earlier one.
    void postpone(Predicate<Awaiting> which) {
        for (var awaited : decision.awaited()) {
            var dueAt = awaited.dueAt();
            var sent = decision.sent(awaited).orElse(null);
            if (dueAt != null && sent != null && which.test(awaited)) {
                progress.lastAnswerAhead(sent.topic(), sent.at())
                        .ifPresent(ahead -> postpone(awaited, dueAt, sent, ahead));
            }
        }
    }

    private void postpone(Awaiting awaited, Instant dueAt, Sent sent, Answer ahead) {
        decision.extendDeadline(ahead.answeredAt());
        var policy = decision.definition().retryPolicy(awaited.leg(), awaited.step());
        // Earlier pauses may have used up attempts, so the last one stands for the whole policy.
        var timeout = decision.isLastAttempt(awaited) ? policy.total() : policy.wait(awaited.attempt());
        var later = decision.withinDeadline(ahead.answeredAt().plus(timeout));
        if (later.isAfter(dueAt)) {
            decision.await(new Awaiting(awaited.leg(), awaited.step(), awaited.attempt(), later));
            decision.track(sent.behind(ahead));
            if (sent.ahead() == null) {
                decision.note(What.COMMAND_QUEUED, awaited.step(), "behind earlier commands on " + sent.topic());
            }
        }
    }

    /// Returns the state without a command that this reply answers although the saga no longer awaits it. Other
    /// commands have waited behind that one too, so its answer is progress for them.
    ///
    /// @param definition null if it is missing, in which case only a reply that names its command counts
    static SagaState afterLateReply(
            @Nullable SagaDefinition<?> definition, UUID sagaId, SagaState state, SagaEvent.Replied reply) {
        Predicate<Sent> fitsByType = it -> definition != null
                && definition.topicOf(it.leg(), it.step()).isPresent()
                && definition.replies(it.leg(), it.step()).takes(reply.message())
                && !state.hasCommand(sagaId, reply.causedBy());
        return state.unanswered().stream()
                .filter(it -> state.awaiting().stream().noneMatch(it::isFor))
                .filter(it ->
                        reply.causedBy().equals(state.commandId(sagaId, it.leg(), it.step())) || fitsByType.test(it))
                .findFirst()
                .map(state::without)
                .orElse(state);
    }
}
