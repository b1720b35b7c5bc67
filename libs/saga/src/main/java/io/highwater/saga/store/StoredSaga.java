package io.highwater.saga.store;

import io.highwater.saga.engine.SagaState;
import java.time.Instant;
import java.util.UUID;

/// A saga as it is stored.
///
/// @param version     of the definition that it started with
/// @param outline     of that definition; empty when it was not recorded
/// @param data        what its commands are built from, as JSON; never changes
/// @param traceparent trace in which it started; empty when it was not traced
public record StoredSaga(
        UUID id,
        String type,
        int version,
        String outline,
        String businessKey,
        String data,
        SagaState state,
        String traceparent,
        Instant updatedAt) {}
