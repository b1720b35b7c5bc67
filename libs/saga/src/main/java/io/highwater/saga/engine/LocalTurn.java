package io.highwater.saga.engine;

import io.highwater.saga.engine.TimelineEntry.What;
import java.util.Optional;
import java.util.function.Supplier;

/// When the code of a [Local] step is to run, and what its result means.
///
/// Lives for one call; not thread-safe.
final class LocalTurn<D> {
    private final SagaDefinition<D> definition;
    private final Draft<D> draft;
    private final Course<D> course;

    LocalTurn(Draft<D> draft) {
        this.definition = draft.definition();
        this.draft = draft;
        this.course = new Course<>(draft);
    }

    Optional<Supplier<D>> dueCode() {
        return due().map(local -> () -> local.run(draft.first().leg(), draft.ask()));
    }

    void ran(D data) {
        var step = requireDue().name();
        draft.change(draft.saga().withData(draft.copyOf(data)));
        draft.note(What.CODE_RAN, step, draft.first().leg().name());
        course.succeeded(draft.first());
    }

    void failed(Throwable thrown) {
        var local = requireDue();
        var awaited = draft.first();
        if (awaited.leg() == Leg.ACTION && local.exceptions().isRefusal(thrown)) {
            course.refused(local.name(), thrown);
            return;
        }
        draft.note(What.CODE_FAILED, local.name(), draft.attemptOf(awaited) + ": " + thrown);
        if (draft.isLastAttempt(awaited)) {
            course.failedAtEachAttempt(awaited);
        } else {
            new Dispatch<>(draft).repeat(awaited);
        }
    }

    private Optional<Local<D>> due() {
        return draft.awaited().stream()
                .filter(awaited -> awaited.isDue(draft.now()) && !draft.isExpiredAt(draft.now()))
                .filter(awaited -> !draft.failedToBegin(awaited))
                .findFirst()
                .flatMap(awaited -> definition.localOf(awaited.step()));
    }

    private Local<D> requireDue() {
        return due().orElseThrow(() -> new IllegalStateException("no local step is due"));
    }
}
