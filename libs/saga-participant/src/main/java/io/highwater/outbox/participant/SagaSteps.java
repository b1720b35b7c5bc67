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
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// Makes a saga participant idempotent: executes each step of a saga once, and stores its reply.
///
/// A saga that gets no reply resends the command with the same message id. The step is then not executed again. Its
/// stored reply is resent with the original id, so a consumer that has already read it ignores it. A command that
/// the saga has withdrawn, because an operator skipped its step, is not executed.
///
/// While a command for one element of a `ForEach` step is handled, the element's index is appended to the step name
/// (`book-hotel[3]`), so each element is executed and compensated once. The name then has at most 53 characters. The
/// index comes from the [CurrentMessage], so a listener method that takes a list gets an [IllegalStateException].
///
/// Thread-safety: any thread, inside a transaction.
public class SagaSteps {
    private static final String DEFAULT_TOPIC = "saga_replies";

    /// Width of `saga_step.step`.
    private static final int MAX_STEP_CHARS = 64;

    /// Prefix that turns the name of a step into the name of its compensation.
    private static final String COMPENSATION = "undo:";

    private final JdbcClient jdbc;
    private final Tables tables;
    private final Outbox outbox;
    private final PayloadWriter writer;
    private final PayloadReader reader;
    private final Clock clock;

    public SagaSteps(JdbcClient jdbc, Tables tables, Outbox outbox, JsonMapper json, Clock clock) {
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

    /// Calls [#executeOnce(String, UUID, String, Class, Supplier)] with the reply topic `saga_replies`.
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void executeOnce(UUID sagaId, String step, Class<R> replies, Supplier<? extends R> action) {
        executeOnce(DEFAULT_TOPIC, sagaId, step, replies, action);
    }

    /// Executes a step unless it was already executed, and sends its reply in either case. A step for which
    /// [#compensate] was called first is not executed and gets no reply.
    ///
    /// @param replyTopic the topic from which the saga reads replies; the record key is the saga id
    /// @param step a name that is unique among this service's steps of one saga; at most 64 characters
    /// @param replies the class of the reply, or a sealed interface of the possible replies
    /// @param action executes the step and returns the reply
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void executeOnce(
            String replyTopic, UUID sagaId, String step, Class<R> replies, Supplier<? extends R> action) {
        var name = nameOf(sagaId, step);
        requireName(name, MAX_STEP_CHARS);
        execute(replyTopic, sagaId, name, replies, action);
    }

    /// Compensates a step once, and sends the reply on every call. A saga also compensates steps whose outcome is
    /// unknown. If the step's command has not arrived, the step is blocked permanently and `undo` is not called.
    ///
    /// @param step the name passed to `executeOnce`; at most 59 characters
    /// @param replies a sealed interface of the replies to the step and to its compensation
    /// @param undo undoes the step; receives its stored reply, which may be a refusal
    /// @throws IllegalStateException if the stored reply no longer fits its class. The message names the field
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void compensate(
            String replyTopic, UUID sagaId, String step, Class<R> replies, Consumer<? super R> undo, R reply) {
        var name = nameOf(sagaId, step);
        requireName(name, MAX_STEP_CHARS - COMPENSATION.length());
        executeOnce(replyTopic, sagaId, COMPENSATION + step, replies, () -> {
            // If the step has no row yet, this inserts one without a reply, which blocks the step.
            if (!claim(sagaId, name, replyTopic)) {
                stored(sagaId, name).ifPresent(stored -> undo.accept(read(stored, replies)));
            }
            return reply;
        });
    }

    /// Stores a reply that was sent before the database was restored from a backup, replacing any stored reply.
    /// Sends nothing, but a resent command gets this reply. The caller must restore the step's effect.
    ///
    /// @param step the name passed to `executeOnce`; for an element, with its index: `book-hotel[3]`
    /// @return false if this reply was already stored
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean restore(UUID sagaId, String step, UUID replyId, Object reply) {
        requireName(step, MAX_STEP_CHARS);
        if (stored(sagaId, step)
                .filter(stored -> stored.replyId().equals(replyId))
                .isPresent()) {
            return false;
        }
        store(sagaId, step, replyId, reply);
        return true;
    }

    private <R> void execute(
            String replyTopic, UUID sagaId, String step, Class<R> replies, Supplier<? extends R> action) {
        if (claim(sagaId, step, replyTopic)) {
            var reply = action.get();
            var id = UuidV7.next(clock);
            send(replyTopic, sagaId, id, reply);
            store(sagaId, step, id, reply);
        } else {
            stored(sagaId, step).ifPresent(stored -> {
                send(replyTopic, sagaId, stored.replyId(), read(stored, replies));
                noteCommand(sagaId, step, replyTopic);
            });
        }
    }

    /// Returns the step's name in the table. Without its command, all elements of a `ForEach` would count as one step.
    private static String nameOf(UUID sagaId, String step) {
        if (CurrentMessage.isList()) {
            throw new IllegalStateException(("SagaSteps cannot run the step %s in a listener method that takes a list,"
                            + " because it needs the step's own command: take one message in each call")
                    .formatted(step));
        }
        return step + ElementCommands.suffixOfCurrent(sagaId);
    }

    private static void requireName(String step, int maxChars) {
        if (step.length() > maxChars) {
            throw new IllegalArgumentException("the step %s has more than %s characters".formatted(step, maxChars));
        }
    }

    /// Inserts the step's row, and returns false if it exists or the current command is withdrawn. Waits for a
    /// concurrent insert of the same step.
    private boolean claim(UUID sagaId, String step, String replyTopic) {
        return jdbc.sql(tables.in("""
            INSERT INTO saga_step (saga_id, step, command_id, reply_topic) SELECT :saga, :step, :command, :topic
            WHERE NOT EXISTS (SELECT FROM saga_step WHERE saga_id = :saga AND step = :withdrawal)
            ON CONFLICT DO NOTHING\
            """))
                        .param("saga", sagaId)
                        .param("step", step)
                        .param("command", currentCommandId())
                        .param("topic", replyTopic)
                        .param("withdrawal", StoredSteps.withdrawalOf(currentCommandId()))
                        .update()
                == 1;
    }

    /// Links a restored or older step to its command, whose next repetition the inbox will keep from the handler.
    private void noteCommand(UUID sagaId, String step, String replyTopic) {
        jdbc.sql(tables.in("""
            UPDATE saga_step SET command_id = :command, reply_topic = :topic
            WHERE saga_id = :saga AND step = :step AND command_id IS DISTINCT FROM :command\
            """))
                .param("saga", sagaId)
                .param("step", step)
                .param("command", currentCommandId())
                .param("topic", replyTopic)
                .update();
    }

    private static String currentCommandId() {
        return CurrentMessage.get().map(Envelope::id).orElse("");
    }

    private void store(UUID sagaId, String step, UUID replyId, Object reply) {
        var type = MessageTypes.of(reply.getClass()).orElseThrow();
        jdbc.sql(tables.in("""
            INSERT INTO saga_step (saga_id, step, reply_id, reply_type, reply) VALUES (:saga, :step, :id, :type, :reply)
            ON CONFLICT (saga_id, step) DO UPDATE
            SET reply_id = excluded.reply_id, reply_type = excluded.reply_type, reply = excluded.reply\
            """))
                .param("saga", sagaId)
                .param("step", step)
                .param("id", replyId)
                .param("type", type)
                .param("reply", writer.write(reply, type))
                .update();
    }

    /// Returns the stored reply, or empty if the step is blocked.
    private Optional<Stored> stored(UUID sagaId, String step) {
        return jdbc.sql(tables.in("""
            SELECT reply_id, reply_type, reply FROM saga_step
            WHERE saga_id = :saga AND step = :step AND reply_id IS NOT NULL\
            """))
                .param("saga", sagaId)
                .param("step", step)
                .query(Stored.class)
                .optional();
    }

    private void send(String topic, UUID sagaId, UUID id, Object reply) {
        outbox.append(OutboxMessage.of(topic, sagaId.toString(), reply).withId(id));
    }

    private <R> R read(Stored stored, Class<R> replies) {
        var type = MessageTypes.classesOf(replies)
                .filter(reply -> MessageTypes.of(reply).stream().anyMatch(stored.replyType()::equals))
                .findAny()
                .orElseThrow(() -> new IllegalStateException("the stored reply %s is not %s, nor permitted by it"
                        .formatted(stored.replyType(), replies.getSimpleName())));
        try {
            return replies.cast(reader.read(stored.reply().getBytes(UTF_8), stored.replyType(), type));
        } catch (UndecodableMessageException e) {
            // The command is in order, so it must be retried like any other whose handler fails.
            throw new IllegalStateException(
                    "the stored reply no longer fits %s: %s".formatted(type.getSimpleName(), e.getMessage()));
        }
    }

    private record Stored(UUID replyId, String replyType, String reply) {}
}
