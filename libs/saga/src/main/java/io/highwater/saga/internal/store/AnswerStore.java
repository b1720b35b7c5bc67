package io.highwater.saga.internal.store;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.engine.ParticipantProgress.Answer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Accesses the table `saga_answer`. It has no tenants, because their commands wait in the same queues.
///
/// Thread-safety: any thread.
public record AnswerStore(JdbcClient jdbc, Tables tables) {

    /// @param answers by the topic of their commands
    public void add(Map<String, Answer> answers) {
        answers.forEach((topic, answer) -> tables.sql(
                        jdbc,
                        "INSERT INTO saga_answer (topic, answered_at, sent_at) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
                .params(topic, SagaColumns.time(answer.answeredAt()), SagaColumns.time(answer.sentAt()))
                .update());
    }

    /// See [io.highwater.saga.engine.ParticipantProgress#lastAnswerAhead].
    public Optional<Answer> lastAhead(String topic, Instant time) {
        return tables.sql(jdbc, """
            SELECT sent_at, answered_at FROM saga_answer WHERE topic = :topic AND answered_at > :time AND sent_at <= :time
            ORDER BY answered_at DESC LIMIT 1\
            """)
                .param("topic", topic)
                .param("time", SagaColumns.time(time))
                .query((row, _) ->
                        new Answer(SagaColumns.instant(row, "sent_at"), SagaColumns.instant(row, "answered_at")))
                .optional();
    }

    /// Deletes a portion for an [io.highwater.outbox.housekeeping.Expiry].
    public int deleteBefore(Instant before, int limit) {
        return tables.sql(jdbc, """
            DELETE FROM saga_answer WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM saga_answer WHERE answered_at < ? LIMIT ? FOR UPDATE SKIP LOCKED))\
            """).params(SagaColumns.time(before), limit).update();
    }
}
