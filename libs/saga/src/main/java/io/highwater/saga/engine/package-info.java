/// The saga engine: a declarative definition over a pure state machine. Event in, new state and commands out; nothing
/// here knows Spring, Kafka, a database or the time of day.
///
/// Start with [SagaDefinition], then [SagaMachine], whose rules live in [SagaEventHandler], [OperationHandler] and
/// [StepSequencer].
@NullMarked
package io.highwater.saga.engine;

import org.jspecify.annotations.NullMarked;
