package io.highwater.outbox.participant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.SagaStepTable;
import io.highwater.outbox.internal.schema.Tables;
import java.sql.Types;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// Stores and sends the replies of steps. A step has a row once it is decided, and a row without a reply blocks it.
///
/// Thread-safety: any thread, inside a transaction.
final class StepReplies {
    private final JdbcClient jdbc;
    private final Tables tables;
    private final Outbox outbox;
    private final PayloadWriter writer;
    private final PayloadReader reader;
    private final Clock clock;

    /// @param reply null once it is erased
    private record Stored(
            UUID replyId, String replyType, @Nullable String reply) {}

    StepReplies(JdbcClient jdbc, Tables tables, Outbox outbox, JsonMapper json, Clock clock) {
        this.jdbc = jdbc;
        this.tables = tables;
        this.outbox = outbox;
        this.writer = new PayloadWriter(json);
        this.reader = new PayloadReader(json);
        this.clock = clock;
    }

    /// Returns the task that deletes steps executed more than `keep` ago. A saga id begins with the saga's start
    /// time, so the query can use the primary key.
    static Expiry expiry(JdbcClient jdbc, Tables tables, Duration keep, Clock clock) {
        return new Expiry("steps of sagas", keep, clock, (before, limit) -> {
            if (new Catalog(jdbc, tables).versionOf(SagaStepTable.SCHEMA) == 0) {
                return 0; // With the starter, only a service that executes steps has the table.
            }
            return jdbc.sql(tables.in("""
                DELETE FROM saga_step WHERE ctid = ANY (ARRAY(
                    SELECT ctid FROM saga_step WHERE saga_id < :firstKept AND done_at < :before
                    ORDER BY saga_id LIMIT :limit FOR UPDATE SKIP LOCKED))\
                """))
                    .param("firstKept", UuidV7.firstAt(before))
                    .param("before", before.atOffset(ZoneOffset.UTC))
                    .param("limit", limit)
                    .update();
        });
    }

    /// Inserts the step's row, and returns false if it exists or the current command is withdrawn. Waits for a
    /// concurrent insert of the same step.
    boolean claim(StepId step, String replyTopic) {
        return sql(step, """
            INSERT INTO saga_step (/*[tenant,]*/ saga_id, step, command_id, reply_topic)
            SELECT /*[:tenant,]*/ :saga, :step, :command, :topic
            WHERE NOT EXISTS (SELECT FROM saga_step WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND step = :withdrawal)
            ON CONFLICT DO NOTHING\
            """)
                        .param("topic", replyTopic)
                        .param("withdrawal", StoredSteps.withdrawalOf(StepId.currentCommandId()))
                        .update()
                == 1;
    }

    /// Like [#claim], but also for a withdrawn command: its call has happened, so its saga must learn of it.
    boolean claimAfterCall(StepId step, String replyTopic) {
        return sql(step, """
            INSERT INTO saga_step (/*[tenant,]*/ saga_id, step, command_id, reply_topic)
            VALUES (/*[:tenant,]*/ :saga, :step, :command, :topic)
            ON CONFLICT DO NOTHING\
            """).param("topic", replyTopic).update() == 1;
    }

    /// Whether [#claim] would succeed.
    boolean isOpen(StepId step) {
        return sql(
                        step,
                        "SELECT NOT EXISTS (SELECT FROM saga_step WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND step IN (:step, :withdrawal))")
                .param("withdrawal", StoredSteps.withdrawalOf(StepId.currentCommandId()))
                .query(Boolean.class)
                .single();
    }

    /// Blocks the step unless it has a row.
    ///
    /// @return whether this has waited for a transaction that had claimed the step, and that was then rolled back
    boolean block(StepId step) {
        return sql(step, """
            INSERT INTO saga_step (/*[tenant,]*/ saga_id, step)
            VALUES (/*[:tenant,]*/ :saga, :step) ON CONFLICT DO NOTHING
            RETURNING clock_timestamp() - statement_timestamp() > interval '20 milliseconds'\
            """).query(Boolean.class).optional().orElse(false);
    }

    /// Sends and stores the reply of a claimed step.
    void reply(StepId step, String topic, Object reply) {
        var id = UuidV7.next(clock);
        send(step, topic, id, reply);
        store(step, id, reply);
    }

    /// Sends the stored reply again unless it is erased, and returns false if there is none. It also links a
    /// restored or older step to its command, whose next repetition the inbox will keep from the handler.
    boolean resend(StepId step, String topic, Class<?> replies) {
        var stored = stored(step);
        stored.filter(it -> it.reply() != null).ifPresent(it -> {
            send(step, topic, it.replyId(), read(it, replies));
            sql(step, """
                UPDATE saga_step SET command_id = :command, reply_topic = :topic
                WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND step = :step AND command_id IS DISTINCT FROM :command\
                """).param("topic", topic).update();
        });
        return stored.isPresent();
    }

    /// @throws IllegalStateException if the stored reply is erased, or no longer fits its class
    <R> Optional<R> find(StepId step, Class<R> replies) {
        return stored(step).map(stored -> read(stored, replies));
    }

    boolean has(StepId step, UUID replyId) {
        return stored(step).filter(stored -> stored.replyId().equals(replyId)).isPresent();
    }

    void store(StepId step, UUID replyId, Object reply) {
        var type = MessageTypes.of(reply.getClass()).orElseThrow();
        sql(step, """
            INSERT INTO saga_step AS stored (/*[tenant,]*/ saga_id, step, reply_id, reply_type, reply, business_key)
            VALUES (/*[:tenant,]*/ :saga, :step, :id, :type, :reply, :key)
            ON CONFLICT (/*[tenant,]*/ saga_id, step) DO UPDATE
            SET reply_id = excluded.reply_id, reply_type = excluded.reply_type, reply = excluded.reply,
                business_key = coalesce(excluded.business_key, stored.business_key)\
            """)
                .param("id", replyId)
                .param("type", type)
                .param("key", CurrentMessage.get().map(Envelope::correlationId).orElse(null), Types.VARCHAR)
                .param("reply", writer.write(reply, type))
                .update();
    }

    private Optional<Stored> stored(StepId step) {
        return sql(step, """
            SELECT reply_id, reply_type, reply FROM saga_step
            WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND step = :step AND reply_id IS NOT NULL\
            """).query(Stored.class).optional();
    }

    private JdbcClient.StatementSpec sql(StepId step, String sql) {
        return tables.sql(jdbc, sql)
                .param("saga", step.sagaId())
                .param("step", step.name())
                .param("command", StepId.currentCommandId());
    }

    private void send(StepId step, String topic, UUID id, Object reply) {
        outbox.append(OutboxMessage.of(topic, step.sagaId().toString(), reply).withId(id));
    }

    private <R> R read(Stored stored, Class<R> replies) {
        var json = stored.reply();
        if (json == null) {
            throw new IllegalStateException(
                    "the step was executed, but its reply is erased: undo it by hand, and skip the compensation");
        }
        var type = MessageTypes.classesOf(replies)
                .filter(reply -> MessageTypes.of(reply).stream().anyMatch(stored.replyType()::equals))
                .findAny()
                .orElseThrow(() -> new IllegalStateException("the stored reply %s is not %s, nor permitted by it"
                        .formatted(stored.replyType(), replies.getSimpleName())));
        try {
            return replies.cast(reader.read(json.getBytes(UTF_8), stored.replyType(), type));
        } catch (UndecodableMessageException e) {
            // The command is in order, so it must be retried like any other whose handler fails.
            throw new IllegalStateException(
                    "the stored reply no longer fits %s: %s".formatted(type.getSimpleName(), e.getMessage()));
        }
    }
}
