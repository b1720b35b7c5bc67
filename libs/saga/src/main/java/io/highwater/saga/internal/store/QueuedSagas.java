package io.highwater.saga.internal.store;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.engine.SagaState.Sent;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Accesses the table `saga_queued`, for all tenants of a database. A saga's rows change only under the saga's lock.
///
/// Thread-safety: any thread.
public record QueuedSagas(JdbcClient jdbc, Tables tables) {

    /// Hides a saga that the caller has locked from scans, until this time, its next state change, or [#wakePassed].
    public void hide(UUID sagaId, List<Sent> queued, Instant until) {
        tables.sql(jdbc, """
            WITH hidden AS (UPDATE saga_instance SET wake_at = :until WHERE saga_id = :id)
            INSERT INTO saga_queued (saga_id, topic, sent_at, hidden_until)
            SELECT :id, topic, min(at::timestamptz), :until FROM unnest(:topics, :times) AS sent (topic, at) GROUP BY topic
            ON CONFLICT (saga_id, topic) DO UPDATE SET sent_at = excluded.sent_at, hidden_until = excluded.hidden_until\
            """)
                .param("id", sagaId)
                .param("until", SagaColumns.time(until))
                .param("topics", queued.stream().map(Sent::topic).toArray(String[]::new))
                .param("times", queued.stream().map(it -> it.at().toString()).toArray(String[]::new))
                .update();
    }

    /// Returns those of the topics in which a hidden saga's command waits.
    public List<String> topicsAmong(Set<String> topics) {
        // The minimum is read from the index, whereas EXISTS may be planned as a scan of all rows.
        return tables.sql(jdbc, """
            SELECT name FROM unnest(:topics) AS listed (name)
            WHERE (SELECT min(sent_at) FROM saga_queued WHERE topic = listed.name) IS NOT NULL ORDER BY name\
            """)
                .param("topics", topics.toArray(String[]::new))
                .query((row, _) -> row.getString(1))
                .list();
    }

    /// Makes those sagas due whose participant has answered no earlier command since `since`. Needs a transaction.
    ///
    /// @return the number of sagas that have left the table, including those that had moved on
    public int wakePassed(String topic, Instant since, Instant now, int limit) {
        var locked = tables.sql(jdbc, """
            SELECT saga_id FROM saga_instance WHERE saga_id = ANY (ARRAY(
                SELECT saga_id FROM saga_queued WHERE topic = :topic AND sent_at < (
                    SELECT coalesce(min(sent_at), 'infinity') FROM saga_answer WHERE topic = :topic AND answered_at > :since)
                ORDER BY sent_at LIMIT :limit))
            FOR NO KEY UPDATE SKIP LOCKED\
            """)
                .param("topic", topic)
                .param("since", SagaColumns.time(since))
                .param("limit", limit)
                .query(UUID.class)
                .list();
        if (!locked.isEmpty()) {
            tables.sql(jdbc, """
                WITH passed AS (DELETE FROM saga_queued WHERE saga_id = ANY (:ids) RETURNING saga_id, hidden_until)
                UPDATE saga_instance SET wake_at = least(wake_at, :now)
                WHERE saga_id = ANY (:ids) AND (saga_id, wake_at) IN (SELECT * FROM passed)\
                """)
                    .param("ids", locked.toArray(UUID[]::new))
                    .param("now", SagaColumns.time(now))
                    .update();
        }
        return locked.size();
    }
}
