package io.highwater.saga.store;

import io.highwater.saga.engine.SagaState;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A saga as it is stored.
///
/// @param version     of the definition that it started with
/// @param outline     of that definition; empty when it was not recorded
/// @param data        what its commands are built from, as JSON; empty if [SagaStore#lock(UUID)] has left it out
/// @param traceparent trace in which it started; empty when it was not traced
/// @param replies     see [io.highwater.saga.engine.Saga#replies]
/// @param hasParked   whether parked inputs may wait for it, as of its lock; false when it was only read
/// @param exactData   null when the data is [legacy][ExactData#isLegacy]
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

    /// Without exact data.
    public StoredSaga(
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
            boolean hasParked) {
        this(id, type, version, outline, businessKey, data, state, traceparent, updatedAt, replies, hasParked, null);
    }

    /// At its start.
    public StoredSaga(
            UUID id,
            String type,
            int version,
            String outline,
            String businessKey,
            String data,
            SagaState state,
            String traceparent,
            Instant updatedAt) {
        this(id, type, version, outline, businessKey, data, state, traceparent, updatedAt, Map.of(), false);
    }

    /// @param type its name on the wire
    public record Reply(String type, String json) {}

    /// What its data is read from.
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
