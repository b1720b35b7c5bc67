package io.highwater.saga;

import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaStatus;
import java.util.UUID;

/// An application event: a saga has ended. An `@EventListener` runs in the transaction that ends the saga, so its
/// changes are stored exactly once. If it throws, the saga has not ended.
///
/// @param status  `COMPLETED` or `REJECTED`
/// @param failure why it was rejected, or [Failure#NONE]
public record SagaEnded(UUID sagaId, String type, String businessKey, SagaStatus status, Failure failure) {}
