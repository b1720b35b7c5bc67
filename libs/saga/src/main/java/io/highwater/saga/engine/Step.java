package io.highwater.saga.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Predicate;

/// One step of a [SagaDefinition].
public sealed interface Step<D> permits Step.Compensatable, Step.Pivot, Step.Retriable, Step.Conditional, Local, Wait {
    String name();

    /// Returns the step's command and its possible replies.
    ///
    /// @throws UnsupportedOperationException unless the step's kind [sends a command][StepKind#sendsCommand]
    default Exchange<D> action() {
        throw new UnsupportedOperationException("step %s sends no command".formatted(name()));
    }

    StepKind kind();

    /// Returns a step that runs only if the data meets the condition when the saga reaches it. Otherwise it is
    /// `OMITTED`, and is not compensated. After an omitted pivot, the saga can no longer compensate.
    default Step<D> onlyIf(Predicate<D> condition) {
        return new Conditional<>(this, condition);
    }

    /// Whether this data meets the step's conditions.
    default boolean appliesTo(D data) {
        return true;
    }

    /// Returns this step without its conditions.
    default Step<D> unconditional() {
        return this;
    }

    /// A step that can be undone. Its `compensation` undoes the action, or blocks an action that arrives later.
    record Compensatable<D>(String name, Exchange<D> action, Exchange<D> compensation) implements Step<D> {
        public Compensatable {
            requireNoRefusal(name, compensation);
            if (action.replies().successChangesData() && compensation.withoutReply() == null) {
                throw new IllegalArgumentException(
                        "step %s may be compensated before %s has changed the data: give its compensation orWithoutReply(…)"
                                .formatted(name, action.success().getSimpleName()));
            }
            if (!action.replies().successChangesData() && compensation.withoutReply() != null) {
                throw new IllegalArgumentException(
                        "the compensation of %s has orWithoutReply(…), but its action lacks onReply(%s.class, …)"
                                .formatted(name, action.success().getSimpleName()));
            }
        }

        @Override
        public StepKind kind() {
            return StepKind.COMPENSATABLE;
        }
    }

    /// The point of no return: after its success the saga only moves forward. A refusal compensates earlier steps.
    record Pivot<D>(String name, Exchange<D> action) implements Step<D> {
        @Override
        public StepKind kind() {
            return StepKind.PIVOT;
        }
    }

    /// A step after the point of no return. It cannot be refused, and escalates after its last attempt.
    record Retriable<D>(String name, Exchange<D> action) implements Step<D> {
        public Retriable {
            requireNoRefusal(name, action);
        }

        @Override
        public StepKind kind() {
            return StepKind.RETRIABLE;
        }
    }

    /// A step with a condition; see [#onlyIf].
    record Conditional<D>(Step<D> step, Predicate<D> condition) implements Step<D> {
        @Override
        public String name() {
            return step.name();
        }

        @Override
        public Exchange<D> action() {
            return step.action();
        }

        @Override
        public StepKind kind() {
            return step.kind();
        }

        @Override
        public boolean appliesTo(D data) {
            return step.appliesTo(data) && condition.test(data);
        }

        @Override
        public Step<D> unconditional() {
            return step.unconditional();
        }
    }

    static <D> Step<D> compensatable(String name, Exchange<D> action, Exchange<D> compensation) {
        return new Compensatable<>(name, action, compensation);
    }

    static <D> Step<D> pivot(String name, Exchange<D> action) {
        return new Pivot<>(name, action);
    }

    static <D> Step<D> retriable(String name, Exchange<D> action) {
        return new Retriable<>(name, action);
    }

    /// Creates a local step, whose `code` returns the saga's data, changed or not.
    static <D> Local<D> local(String name, Function<Exchange.Ask<D>, D> code) {
        return new Local<>(name, code);
    }

    /// Creates a step that waits for a duration of 0 to 36,500 days.
    static <D> Wait<D> waitFor(String name, Duration time) {
        return new Wait<>(name, Wait.Limit.after(time), null);
    }

    /// Creates a step that waits for a message of this type, with a timeout of 0 to 36,500 days.
    static <D> Wait<D> waitFor(String name, Class<?> message, Duration within) {
        return new Wait<>(name, Wait.Limit.after(within), message);
    }

    /// Creates a step that waits for a message of this type, until a deadline computed from the saga's data.
    static <D> Wait<D> waitFor(String name, Class<?> message, Function<D, Instant> deadline) {
        return new Wait<>(name, Wait.Limit.at(deadline), message);
    }

    /// Creates a step that waits until a time computed from the saga's data. The time may be in the past.
    static <D> Wait<D> waitUntil(String name, Function<D, Instant> time) {
        return new Wait<>(name, Wait.Limit.at(time), null);
    }

    private static <D> void requireNoRefusal(String name, Exchange<D> exchange) {
        if (exchange.canBeRefused()) {
            throw new IllegalArgumentException(
                    "step %s declares a refusal, but a retriable step or a compensation cannot be refused"
                            .formatted(name));
        }
    }
}
