package io.highwater.saga.engine;

import io.highwater.saga.engine.TimelineEntry.What;
import java.util.Optional;
import java.util.function.Supplier;

/// Decides when the code of a [Local] step is due, and applies its result.
///
/// Lives for one call; not thread-safe.
final class LocalStepHandler<D> {
    private final SagaDefinition<D> definition;
    private final DecisionBuilder<D> decision;
    private final StepSequencer<D> sequencer;

    LocalStepHandler(DecisionBuilder<D> decision) {
        this.definition = decision.definition();
        this.decision = decision;
        this.sequencer = new StepSequencer<>(decision);
    }

    Optional<Supplier<D>> dueCode() {
        return due().map(local -> () -> local.run(decision.first().leg(), decision.ask()));
    }

    void ran(D data) {
        var step = requireDue().name();
        decision.change(decision.saga().withData(decision.copyOf(data)));
        decision.note(What.CODE_RAN, step, decision.first().leg().name());
        sequencer.succeeded(decision.first());
    }

    void failed(Throwable thrown) {
        var local = requireDue();
        var awaited = decision.first();
        if (awaited.leg() == Leg.ACTION && local.exceptions().isRefusal(thrown)) {
            sequencer.refused(local.name(), thrown);
            return;
        }
        decision.note(What.CODE_FAILED, local.name(), decision.attemptOf(awaited) + ": " + thrown);
        if (decision.isLastAttempt(awaited)) {
            sequencer.failedAtEachAttempt(awaited);
        } else {
            new StepDispatcher<>(decision).repeat(awaited);
        }
    }

    private Optional<Local<D>> due() {
        return decision.awaited().stream()
                .filter(awaited -> awaited.isDue(decision.now()) && !decision.isExpiredAt(decision.now()))
                .filter(awaited -> !decision.failedToBegin(awaited))
                .findFirst()
                .flatMap(awaited -> definition.localOf(awaited.step()));
    }

    private Local<D> requireDue() {
        return due().orElseThrow(() -> new IllegalStateException("no local step is due"));
    }
}
