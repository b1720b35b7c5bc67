package io.highwater.outbox.participant;

import io.highwater.outbox.internal.schema.Tables;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores that a step was tried, and until when its call counts as running. This is a row beside the step's own,
/// because a row without a reply blocks a step. Its lock orders the beginning of a call, its end and the compensation.
///
/// Thread-safety: any thread, inside a transaction.
///
/// @param lease how long a call counts as running after the last sign of its instance, by the database's clock
record StepAttempts(JdbcClient jdbc, Tables tables, Duration lease) {
    private static final String LEASE_END = "clock_timestamp() + :leaseMs * interval '1 millisecond'";

    /// @param commandId the command of the first attempt; null if the step was never tried
    record State(@Nullable String commandId, boolean isRunning) {
        Optional<String> firstCommandId() {
            return Optional.ofNullable(commandId);
        }
    }

    /// Locks the row, which is created if needed. As a write, this also sees a concurrent change under any isolation.
    State lock(StepId step) {
        return sql(step, """
            INSERT INTO saga_step AS attempts (/*[tenant,]*/ saga_id, step)
            VALUES (/*[:tenant,]*/ :saga, :step)
            ON CONFLICT (/*[tenant,]*/ saga_id, step) DO UPDATE SET attempt_id = attempts.attempt_id
            RETURNING command_id, coalesce(running_until > clock_timestamp(), false) AS is_running\
            """).query(State.class).single();
    }

    /// Records a call that is about to begin. The row must be [locked][#lock].
    void begin(StepId step, UUID attemptId, String commandId) {
        sql(step, """
            UPDATE saga_step SET command_id = :command, attempt_id = :attempt, running_until = %s
            WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND step = :step\
            """.formatted(LEASE_END))
                .param("command", commandId)
                .param("attempt", attemptId)
                .param("leaseMs", lease.toMillis())
                .update();
    }

    /// Records the end of a call, unless another has begun after its lease had run out.
    void end(StepId step, UUID attemptId) {
        sql(step, """
            UPDATE saga_step SET attempt_id = NULL, running_until = NULL
            WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND step = :step AND attempt_id = :attempt\
            """).param("attempt", attemptId).update();
    }

    /// Records an attempt that has run in a transaction, and was rolled back with it. Returns whether it is the first.
    boolean rolledBack(StepId step, String commandId) {
        return sql(step, """
            INSERT INTO saga_step AS attempts (/*[tenant,]*/ saga_id, step, command_id)
            VALUES (/*[:tenant,]*/ :saga, :step, :command)
            ON CONFLICT (/*[tenant,]*/ saga_id, step) DO UPDATE SET command_id = excluded.command_id WHERE attempts.command_id IS NULL\
            """).param("command", commandId).update() == 1;
    }

    /// Whether the step's own row has no reply.
    boolean isBlocked(StepId step) {
        return sql(
                        step,
                        "SELECT EXISTS (SELECT FROM saga_step WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND step = :own AND reply_id IS NULL)")
                .param("own", step.name())
                .query(Boolean.class)
                .single();
    }

    /// Extends the leases of these attempts. It skips locked rows, so that one slow transaction delays no other.
    void renew(Map<UUID, StepId> running) {
        jdbc.sql(tables.in("""
            UPDATE saga_step SET running_until = %s WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM saga_step WHERE saga_id = ANY (:sagas) AND attempt_id = ANY (:attempts)
                FOR UPDATE SKIP LOCKED))\
            """.formatted(LEASE_END)))
                .param("sagas", running.values().stream().map(StepId::sagaId).toArray(UUID[]::new))
                .param("attempts", running.keySet().toArray(UUID[]::new))
                .param("leaseMs", lease.toMillis())
                .update();
    }

    private JdbcClient.StatementSpec sql(StepId step, String sql) {
        return tables.sql(jdbc, sql)
                .param("saga", step.sagaId())
                .param("step", step.attempts().name());
    }
}
