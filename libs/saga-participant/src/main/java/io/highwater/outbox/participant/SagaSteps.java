package io.highwater.outbox.participant;

import io.highwater.outbox.BatchWriter;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.housekeeping.Expiry;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// The steps this service has carried out, each with its reply.
///
/// A missing reply makes a saga command a step again, under the same message id. The step is not repeated then:
/// its reply is, under the id it had, so that a consumer that has already read it ignores it.
public class SagaSteps {
    /// Where sagas listen; key: saga id.
    private static final String REPLIES = "saga_replies";

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final JsonMapper json;
    private final Clock clock;
    private final BatchWriter<Done> replied = new BatchWriter<>(this::store);

    public SagaSteps(JdbcClient jdbc, Outbox outbox, JsonMapper json, Clock clock) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.json = json;
        this.clock = clock;
    }

    /// Forgets the steps that were carried out more than `keep` ago. A saga's id begins with the time of its start, so
    /// the primary key leads to them.
    static Expiry expiry(JdbcClient jdbc, Duration keep, Clock clock) {
        return new Expiry(
                "steps of sagas",
                keep,
                clock,
                (before, limit) -> jdbc.sql("""
                    DELETE FROM saga_step WHERE ctid = ANY (ARRAY(
                        SELECT ctid FROM saga_step WHERE saga_id < :firstKept AND done_at < :before
                        ORDER BY saga_id LIMIT :limit FOR UPDATE SKIP LOCKED))\
                    """)
                        .param("firstKept", UuidV7.firstAt(before))
                        .param("before", before.atOffset(ZoneOffset.UTC))
                        .param("limit", limit)
                        .update());
    }

    /// Carries out a step if it was not before, and replies to the saga in both cases.
    ///
    /// @param replies the sealed interface of this service's replies
    /// @param action  what the step does; its result is the reply
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void carryOut(UUID sagaId, String step, Class<R> replies, Supplier<? extends R> action) {
        if (claim(sagaId, step)) {
            var reply = action.get();
            var id = UuidV7.next(clock);
            replied.add(List.of(new Done(sagaId, step, id, reply)));
            send(sagaId, id, reply);
        } else {
            replied.flush(); // It may be one of this transaction.
            var stored = stored(sagaId, step);
            send(sagaId, stored.replyId(), json.readValue(stored.reply(), classOf(stored.replyType(), replies)));
        }
    }

    /// A second transaction with the same step waits here for the first.
    private boolean claim(UUID sagaId, String step) {
        return jdbc.sql("INSERT INTO saga_step (saga_id, step) VALUES (:saga, :step) ON CONFLICT DO NOTHING")
                        .param("saga", sagaId)
                        .param("step", step)
                        .update()
                == 1;
    }

    private void store(List<Done> steps) {
        jdbc.sql("""
            UPDATE saga_step SET reply_id = done.reply_id::uuid, reply_type = done.reply_type, reply = done.reply
            FROM unnest(:sagas, :steps, :ids, :types, :replies) AS done (saga_id, step, reply_id, reply_type, reply)
            WHERE saga_step.saga_id = done.saga_id::uuid AND saga_step.step = done.step\
            """)
                .param("sagas", column(steps, done -> done.sagaId().toString()))
                .param("steps", column(steps, Done::step))
                .param("ids", column(steps, done -> done.replyId().toString()))
                .param(
                        "types",
                        column(
                                steps,
                                done -> MessageTypes.of(done.reply().getClass()).orElseThrow()))
                .param("replies", column(steps, done -> json.writeValueAsString(done.reply())))
                .update();
    }

    private static String[] column(List<Done> steps, Function<Done, String> value) {
        return steps.stream().map(value).toArray(String[]::new);
    }

    private Stored stored(UUID sagaId, String step) {
        return jdbc.sql("SELECT reply_id, reply_type, reply FROM saga_step WHERE saga_id = :saga AND step = :step")
                .param("saga", sagaId)
                .param("step", step)
                .query(Stored.class)
                .single();
    }

    private void send(UUID sagaId, UUID id, Object reply) {
        outbox.append(OutboxMessage.of(REPLIES, sagaId.toString(), reply).withId(id));
    }

    private static Class<?> classOf(String type, Class<?> replies) {
        return Arrays.stream(replies.getPermittedSubclasses())
                .filter(reply -> MessageTypes.of(reply).stream().anyMatch(type::equals))
                .findAny()
                .orElseThrow(() -> new IllegalStateException("%s is no %s".formatted(type, replies.getSimpleName())));
    }

    private record Done(UUID sagaId, String step, UUID replyId, Object reply) {}

    private record Stored(UUID replyId, String replyType, String reply) {}
}
