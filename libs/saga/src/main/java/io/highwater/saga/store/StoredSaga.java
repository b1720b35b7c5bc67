package io.highwater.saga.store;

import io.highwater.saga.engine.SagaState;
import io.highwater.saga.internal.store.ExactData;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A saga as it is stored.
///
/// @param version the version of the definition that the saga started with
/// @param outline the outline of that definition; empty if it was not recorded
/// @param data the saga's data as JSON; empty if [SagaStore#lock(UUID)] did not load it
/// @param traceparent the trace in which the saga started; empty if it was not traced
/// @param replies see [io.highwater.saga.engine.Saga#replies]
/// @param hasParked whether the saga may have had parked inputs when it was locked; false if read without a lock
/// @param exactData null if the data is [legacy][ExactData#isLegacy]
public record StoredSaga(
        UUID id,
        String type,
        int version,
        String outline,
        String businessKey,
        String data,
        SagaState state,
        String traceparent,
        Instant updatedAt,
        Map<String, Reply> replies,
        boolean hasParked,
        @Nullable ExactData exactData) {
    public StoredSaga {
        replies = Map.copyOf(replies);
    }

    /// @param type the reply's `@MessageType` name
    public record Reply(String type, String json) {}

    /// Returns the JSON to deserialize: the exact data if there is any, and otherwise the column `data`.
    public ExactData fullData() {
        return exactData == null || exactData.isPlaceholder()
                ? new ExactData(data, Map.of(), exactData == null)
                : exactData;
    }

    public StoredSaga with(SagaState next, Instant now) {
        return new StoredSaga(
                id, type, version, outline, businessKey, data, next, traceparent, now, replies, hasParked, exactData);
    }

    public StoredSaga withParked(boolean parked) {
        return new StoredSaga(
                id,
                type,
                version,
                outline,
                businessKey,
                data,
                state,
                traceparent,
                updatedAt,
                replies,
                parked,
                exactData);
    }

    public StoredSaga with(String newData, Map<String, Reply> newReplies) {
        return with(newData, newData.equals(data) ? exactData : null, newReplies);
    }

    public StoredSaga with(String newData, @Nullable ExactData exact, Map<String, Reply> newReplies) {
        return new StoredSaga(
                id,
                type,
                version,
                outline,
                businessKey,
                newData,
                state,
                traceparent,
                updatedAt,
                newReplies,
                hasParked,
                exact);
    }
}
