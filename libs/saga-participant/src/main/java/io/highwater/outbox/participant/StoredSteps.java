package io.highwater.outbox.participant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.handle.Participant;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Tables;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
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
        this.hasTable = SingletonSupplier.of(() -> new Catalog(jdbc, tables).versionOf(SagaSteps.SCHEMA)
                == SagaSteps.SCHEMA.scripts().size());
    }

    /// Returns the name of the row that blocks a command.
    static String withdrawalOf(String commandId) {
        return "withdrawn:" + commandId;
    }

    @Override
    public void repeated(Envelope command) {
        sagaOf(command.key())
                .ifPresent(sagaId -> jdbc.sql(tables.in("""
            SELECT reply_topic, reply_id, reply_type, reply FROM saga_step
            WHERE saga_id = ? AND command_id = ? AND reply_id IS NOT NULL\
            """))
                        .params(sagaId, command.id())
                        .query(Reply.class)
                        .list()
                        .forEach(stored -> resend(stored, command)));
    }

    @Override
    public void withdrawn(String key, String commandId) {
        sagaOf(key)
                .ifPresent(sagaId -> jdbc.sql(
                                tables.in("INSERT INTO saga_step (saga_id, step) VALUES (?, ?) ON CONFLICT DO NOTHING"))
                        .params(sagaId, withdrawalOf(commandId))
                        .update());
    }

    private void resend(Reply stored, Envelope command) {
        outbox.append(OutboxMessage.of(
                        stored.replyTopic(), command.key(), stored.reply().getBytes(UTF_8))
                .withId(stored.replyId())
                .withType(stored.replyType())
                .withContentType("application/json")
                .withCausationId(command.id())
                .withCorrelationId(command.correlationId()));
    }

    private Optional<UUID> sagaOf(String key) {
        try {
            return Optional.of(UUID.fromString(key)).filter(_ -> hasTable.get());
        } catch (IllegalArgumentException _) { // The message is no command of a saga.
            return Optional.empty();
        }
    }
}
