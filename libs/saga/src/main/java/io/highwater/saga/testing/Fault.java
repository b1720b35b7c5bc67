package io.highwater.saga.testing;

import io.highwater.saga.engine.Leg;

/// A simulated failure of one command, wait or local step of a saga.
public sealed interface Fault {
    Leg leg();

    /// Returns the name of the step, an element's name such as `book-hotel[0]`, or
    /// [io.highwater.saga.engine.SagaDefinition#REJECTION].
    String step();

    /// The step is refused with a message of this type or, for a local step, with an exception of this type.
    record Refused(String step, Class<?> reply) implements Fault {
        @Override
        public Leg leg() {
            return Leg.ACTION;
        }
    }

    /// The saga is cancelled just after it has begun the step.
    record Cancelled(String step) implements Fault {
        @Override
        public Leg leg() {
            return Leg.ACTION;
        }
    }

    /// The participant is down until the saga ends or escalates to an operator, and then replies. For the same
    /// period, a wait's message does not arrive, or a local step fails.
    record Down(Leg leg, String step) implements Fault {}

    /// The first reply is lost, or the first attempt of a local step is rolled back.
    record ReplyLost(Leg leg, String step) implements Fault {}

    /// The message of a wait arrives right after the saga starts.
    record Early(String step) implements Fault {
        @Override
        public Leg leg() {
            return Leg.ACTION;
        }
    }

    /// The reply, or the message of a wait, arrives twice.
    record ReplyRepeated(Leg leg, String step) implements Fault {}

    /// An operator skips a skippable step just after it has begun, and the participant blocks its command.
    record Skipped(Leg leg, String step) implements Fault {}

    /// An operator skips a skippable step, but the participant has executed its command before it learns of that.
    /// The operator then resolves the saga.
    record SkippedTooLate(Leg leg, String step) implements Fault {}
}
