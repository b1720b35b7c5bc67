package io.highwater.saga;

import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaStatus;
import java.util.UUID;

/// The application event that is published when a saga ends. An `@EventListener` runs in the transaction that ends the
/// saga, so its changes are stored exactly once. If it throws, the saga's end is rolled back.
///
/// @param status `COMPLETED` or `REJECTED`
/// @param failure why the saga was rejected, or [Failure#NONE]
public record SagaEnded(UUID sagaId, String type, String businessKey, SagaStatus status, Failure failure) {}
