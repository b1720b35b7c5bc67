package io.highwater.saga.testing;

import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.StepKind;
import io.highwater.saga.engine.Wait;
import io.highwater.saga.engine.internal.ElementName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One leg of one step or element: a command, a wait or local code.
record Task(Leg leg, String step) {
    static Task of(Fault fault) {
        return new Task(fault.leg(), fault.step());
    }

    /// Returns the kind of the step. The rejection counts as a retriable step.
    StepKind kindIn(SagaDefinition<?> definition) {
        return definition.step(step).map(Step::kind).orElse(StepKind.RETRIABLE);
    }

    /// Returns the element's index, or 0 for a step without elements.
    int indexIn(SagaDefinition<?> definition) {
        return ElementName.parse(step)
                .filter(element -> definition.elementTypes().containsKey(element.step()))
                .map(ElementName::index)
                .orElse(0);
    }

    /// Returns the type of the signal that this task waits for, if any.
    Optional<Class<?>> signalIn(SagaDefinition<?> definition) {
        return waitIn(definition).flatMap(Wait::message);
    }

    boolean isMovedBy(Object message, SagaDefinition<?> definition) {
        return waitIn(definition).filter(wait -> wait.isMovedBy(message)).isPresent();
    }

    private Optional<Wait<?>> waitIn(SagaDefinition<?> definition) {
        return definition.step(step).map(it -> it.unconditional() instanceof Wait<?> wait ? wait : null);
    }

    /// Returns the faults that can be injected into this task.
    ///
    /// @param messages the signals that the test has registered
    List<Fault> faultsIn(SagaDefinition<?> definition, List<Object> messages) {
        var faults = new ArrayList<Fault>();
        if (leg == Leg.ACTION) {
            definition.refusalsOf(step).forEach(refusal -> faults.add(new Fault.Refused(step, refusal)));
        }
        var down = new Fault.Down(leg, step);
        var lost = new Fault.ReplyLost(leg, step);
        var repeated = new Fault.ReplyRepeated(leg, step);
        faults.addAll(
                switch (kindIn(definition)) {
                    case COMPENSATABLE, PIVOT, RETRIABLE -> List.of(down, lost, repeated);
                    case LOCAL -> List.of(down, lost);
                    case WAIT -> signalIn(definition).isPresent() ? List.of(down, repeated) : List.of();
                });
        if (signalIn(definition).isPresent() || messages.stream().anyMatch(it -> isMovedBy(it, definition))) {
            faults.add(new Fault.Early(step));
        }
        if (leg == Leg.ACTION) {
            faults.add(new Fault.Cancelled(step));
        }
        if (definition.isSkippable(leg, step)) {
            faults.add(new Fault.Skipped(leg, step));
            definition.topicOf(leg, step).ifPresent(_ -> faults.add(new Fault.SkippedTooLate(leg, step)));
        }
        return faults;
    }
}
