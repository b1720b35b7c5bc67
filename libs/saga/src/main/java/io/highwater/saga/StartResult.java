package io.highwater.saga;

import io.highwater.saga.engine.SagaStatus;
import java.util.UUID;

/// What came of [Sagas#startIfAbsent] or [Sagas#startIfNotRunning].
///
/// @param sagaId  of the saga that has the business key now
/// @param started whether this call has started that saga. If not, the given data was not used
/// @param status  of that saga after the call
public record StartResult(UUID sagaId, boolean started, SagaStatus status) {}
