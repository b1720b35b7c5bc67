package io.highwater.saga;

import io.highwater.saga.engine.SagaStatus;
import java.util.UUID;

/// The result of [Sagas#startIfAbsent] or [Sagas#startIfNotRunning].
///
/// @param sagaId the id of the saga that holds the business key after the call
/// @param started whether this call started that saga. If not, the given data was not used
/// @param status the status of that saga after the call
public record StartResult(UUID sagaId, boolean started, SagaStatus status) {}
