package io.highwater.saga;

import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaStatus;
import java.util.UUID;

/// How a saga has ended, for a caller that has [waited][Sagas#whenEnded(UUID, Class, java.time.Duration)] for it.
///
/// @param status `COMPLETED` or `REJECTED`
/// @param failure why the saga was rejected, or [Failure#NONE]
/// @param data the saga's data after its last step
public record SagaResult<D>(UUID sagaId, SagaStatus status, Failure failure, D data) {}
