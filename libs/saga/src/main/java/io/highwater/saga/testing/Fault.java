package io.highwater.saga.testing;

import io.highwater.saga.engine.Leg;

/// What goes wrong with one command of a saga.
public sealed interface Fault {
    Leg leg();

    /// The name of the step, or [io.highwater.saga.engine.SagaDefinition#REJECTION].
    String step();

    /// The participant refuses the action with a reply of this type.
    record Refused(String step, Class<?> reply) implements Fault {
        @Override
        public Leg leg() {
            return Leg.ACTION;
        }
    }

    /// The saga is cancelled just after it has sent the action.
    record Cancelled(String step) implements Fault {
        @Override
        public Leg leg() {
            return Leg.ACTION;
        }
    }

    /// The participant is down until the saga has ended or calls an operator. Then it replies.
    record Down(Leg leg, String step) implements Fault {}

    /// The first reply is lost.
    record ReplyLost(Leg leg, String step) implements Fault {}

    /// The reply arrives twice.
    record ReplyRepeated(Leg leg, String step) implements Fault {}
}
