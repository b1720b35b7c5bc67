package io.highwater.outbox.participant;

import io.highwater.listeners.internal.handle.Participant;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.internal.json.JsonValues;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.SagaStepTable;
import io.highwater.outbox.internal.schema.Tables;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.function.SingletonSupplier;

/// Answers repeated commands from the table of [SagaSteps], and blocks withdrawn ones there. Neither reaches a handler,
/// so the saga's id comes from the record key.
///
/// Thread-safety: any thread, inside a transaction.
final class StoredSteps implements Participant {
    private final JdbcClient jdbc;
    private final Tables tables;
    private final Outbox outbox;

    /// An application that manages its tables and executes no step may lack this one.
    private final Supplier<Boolean> hasTable;

    private record Reply(String replyTopic, UUID replyId, String replyType, String reply) {}

    StoredSteps(JdbcClient jdbc, Tables tables, Outbox outbox) {
        this.jdbc = jdbc;
        this.tables = tables;
        this.outbox = outbox;
        this.hasTable = SingletonSupplier.of(() -> new Catalog(jdbc, tables).versionOf(SagaStepTable.SCHEMA)
                == SagaStepTable.SCHEMA.scripts().size());
    }

    /// Returns the name of the row that blocks a command.
    static String withdrawalOf(String commandId) {
        return "withdrawn:" + commandId;
    }

    @Override
    public void repeated(Envelope command) {
        sagaOf(command.key()).ifPresent(sagaId -> resendReply(sagaId, command.id(), command.correlationId()));
    }

    /// If the command has run, its reply is sent again: the operator may have skipped the step because it was lost.
    @Override
    public void withdrawn(Envelope withdrawal) {
        sagaOf(withdrawal.key()).ifPresent(sagaId -> {
            tables.sql(jdbc, """
                INSERT INTO saga_step (/*[tenant,]*/ saga_id, step) VALUES (/*[:tenant,]*/ :saga, :step)
                ON CONFLICT DO NOTHING\
                """)
                    .param("saga", sagaId)
                    .param("step", withdrawalOf(withdrawal.subject()))
                    .update();
            resendReply(sagaId, withdrawal.subject(), withdrawal.correlationId());
        });
    }

    private void resendReply(UUID sagaId, String commandId, String correlationId) {
        var replies = tables.sql(jdbc, """
            SELECT reply_topic, reply_id, reply_type, reply FROM saga_step
            WHERE saga_id = :saga /*[AND tenant = :tenant]*/ AND command_id = :command AND reply IS NOT NULL\
            """)
                .param("saga", sagaId)
                .param("command", commandId)
                .query(new DataClassRowMapper<>(Reply.class))
                .list();
        for (var stored : replies) {
            outbox.append(OutboxMessage.of(stored.replyTopic(), sagaId.toString(), JsonValues.parse(stored.reply()))
                    .withId(stored.replyId())
                    .withType(stored.replyType())
                    .withCausationId(commandId)
                    .withCorrelationId(correlationId));
        }
    }

    private Optional<UUID> sagaOf(String key) {
        try {
            return Optional.of(UUID.fromString(key)).filter(_ -> hasTable.get());
        } catch (IllegalArgumentException _) { // The message is no command of a saga.
            return Optional.empty();
        }
    }
}
