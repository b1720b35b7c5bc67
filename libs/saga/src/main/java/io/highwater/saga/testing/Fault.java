package io.highwater.saga.testing;

import io.highwater.saga.engine.Leg;

/// What goes wrong with one command, wait or local step of a saga.
public sealed interface Fault {
    Leg leg();

    /// The name of the step, that of an element such as `book-hotel[0]`, or
    /// [io.highwater.saga.engine.SagaDefinition#REJECTION].
    String step();

    /// The step is refused with a message of this type; a local one with such an exception.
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

    /// The participant is down until the saga has ended or calls an operator. Then it replies. For as long, the
    /// message of a wait does not come, and local code fails.
    record Down(Leg leg, String step) implements Fault {}

    /// The first reply is lost, or the first run of local code is rolled back.
    record ReplyLost(Leg leg, String step) implements Fault {}

    /// The message of a wait comes right after the saga's start.
    record Early(String step) implements Fault {
        @Override
        public Leg leg() {
            return Leg.ACTION;
        }
    }

    /// The reply, or the message of a wait, arrives twice.
    record ReplyRepeated(Leg leg, String step) implements Fault {}
}
