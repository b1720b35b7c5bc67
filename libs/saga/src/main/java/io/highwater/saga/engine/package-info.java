/// The saga engine: declarative definitions, and a pure state machine that maps an event to a new state and commands.
/// Nothing here depends on Spring, Kafka, a database or a clock.
///
/// Start with [SagaDefinition], then [SagaMachine], whose rules are in [SagaEventHandler], [OperationHandler] and
/// [StepSequencer].
@NullMarked
package io.highwater.saga.engine;

import org.jspecify.annotations.NullMarked;
