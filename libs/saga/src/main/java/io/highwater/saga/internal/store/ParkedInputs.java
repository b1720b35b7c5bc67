package io.highwater.saga.internal.store;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.ParkedInput.Kind;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Accesses the table `saga_input`. Inputs are numbered in the order in which they were parked. To avoid deadlocks,
/// lock a saga before its inputs.
///
/// Thread-safety: any thread.
public final class ParkedInputs {
    /// SQL condition that input `i` is addressed to saga `s`.
    static final String IS_FOR_SAGA =
            "(i.saga_id = s.saga_id OR i.saga_type = s.type AND i.business_key = s.business_key) /*[AND i.tenant = s.tenant]*/";

    /// SQL that joins the non-deferred inputs `i` to their sagas `s`. The `LIMIT` forces one lookup per input,
    /// whatever the planner estimates for this mostly empty table.
    private static final String WITH_SAGAS = """
        (SELECT * FROM saga_input WHERE deferred_until IS NULL /*[AND tenant = :tenant]*/) i
        LEFT JOIN LATERAL (SELECT * FROM saga_instance s WHERE %s LIMIT 1) s ON true\
        """.formatted(IS_FOR_SAGA);

    private final JdbcClient jdbc;
    private final Tables tables;

    public ParkedInputs(DataSource database, Tables tables) {
        this.jdbc = JdbcClient.create(database);
        this.tables = tables;
    }

    /// A parked input and its sequence number.
    public record Entry(long number, ParkedInput input) {}

    /// @param sagaId null for an [unread][Kind#UNREAD] input
    public record Deliverable(long number, @Nullable UUID sagaId) {}

    /// A group of delayed inputs.
    ///
    /// @param saga their saga type, and its version if known
    /// @param failure the delivery failure of one of them; null if none has failed
    public record Held(long count, String saga, @Nullable String failure) {}

    /// An input whose last delivery has failed.
    ///
    /// @param sagaId null if the input has not reached a saga
    /// @param messageType empty for a cancellation
    public record Failed(
            long number,
            @Nullable UUID sagaId,
            String sagaType,
            String businessKey,
            String messageType,
            Instant parkedAt,
            String failure) {}

    public void add(ParkedInput input, Instant now) {
        var address = input.address();
        var message = input.envelope();
        tables.sql(jdbc, """
            INSERT INTO saga_input (kind, saga_id, saga_type, business_key, topic, message_key, message_type, caused_by,
                payload, parked_at /*[, tenant]*/)
            VALUES (:kind, :id::uuid, :type, :businessKey, :topic, :key, :message, :cause, :payload, :now /*[, :tenant]*/)\
            """)
                .param("kind", input.kind().name())
                .param("id", address.sagaId(), Types.OTHER)
                .param("type", address.type())
                .param("businessKey", address.businessKey())
                .param("topic", message.topic())
                .param("key", SagaColumns.text(message.key()))
                .param("message", message.type())
                .param("cause", message.causationId())
                .param("payload", message.payload())
                .param("now", SagaColumns.time(now))
                .update();
    }

    public boolean isEmpty() {
        return jdbc.sql(tables.in("SELECT NOT EXISTS (SELECT FROM saga_input)"))
                .query(Boolean.class)
                .single();
    }

    /// Locks and returns a saga's inputs up to `upTo`, in order. Skips failed inputs, except number `upTo` itself.
    public List<Entry> lock(UUID sagaId, long upTo) {
        return tables.sql(jdbc, """
            SELECT i.* FROM saga_input i JOIN saga_instance s ON %s
            WHERE s.saga_id = :id AND (n = :upTo OR n < :upTo AND failure IS NULL) ORDER BY n FOR UPDATE OF i\
            """.formatted(IS_FOR_SAGA))
                .param("id", sagaId)
                .param("upTo", upTo)
                .query(ParkedInputs::entry)
                .list();
    }

    /// Deletes and returns an input. Returns empty if another transaction has already deleted it.
    public Optional<Entry> take(long number) {
        return jdbc.sql(tables.in("DELETE FROM saga_input WHERE n = ? RETURNING *"))
                .param(number)
                .query(ParkedInputs::entry)
                .optional();
    }

    /// Returns the oldest inputs that an instance with these versions and routes can deliver.
    public List<Deliverable> deliverable(
            Set<Version> versions, Set<SharedRoutes.Route> routes, Instant now, int limit) {
        return tables.sql(jdbc, """
            SELECT n, s.saga_id FROM %s
            WHERE coalesce(retry_at <= :now, true) AND (s.status IN ('COMPLETED', 'REJECTED')
                OR s.type || ' version ' || s.version = ANY (:versions)
                OR kind = 'UNREAD' AND concat_ws(' ', saga_type, topic, message_type) = ANY (:routes))
            ORDER BY n LIMIT :limit\
            """.formatted(WITH_SAGAS))
                .param("now", SagaColumns.time(now))
                .param("versions", Version.names(versions))
                .param(
                        "routes",
                        routes.stream()
                                .map(it -> String.join(" ", it.sagaType(), it.topic(), it.messageType()))
                                .toArray(String[]::new))
                .param("limit", limit)
                .query((row, index) -> new Deliverable(row.getLong("n"), row.getObject("saga_id", UUID.class)))
                .list();
    }

    /// Postpones an input whose delivery failed by as long as it has been parked, from one second to five minutes.
    /// Does nothing if another transaction is delivering it.
    ///
    /// @param failure the error, or null if the input did not cause it; later inputs then do not overtake it
    public void postpone(long number, @Nullable String failure, Instant now) {
        tables.sql(jdbc, """
            UPDATE saga_input SET failure = left(:failure, 500),
                retry_at = :now + least(greatest(:now - parked_at, interval '1 second'), interval '5 minutes')
            WHERE n = (SELECT n FROM saga_input WHERE n = :n FOR UPDATE SKIP LOCKED)\
            """)
                .param("n", number)
                .param("failure", failure == null ? null : SagaColumns.text(failure), Types.VARCHAR)
                .param("now", SagaColumns.time(now))
                .update();
    }

    /// Counts the inputs parked before this time, except those that only wait for their saga to start.
    public List<Held> held(Instant before) {
        return tables.sql(jdbc, """
            SELECT count(*), coalesce(s.type || ' version ' || s.version, saga_type) AS saga, min(failure) AS failure
            FROM %s WHERE parked_at < :before AND (kind = 'UNREAD' OR s.saga_id IS NOT NULL) GROUP BY 2 ORDER BY 2\
            """.formatted(WITH_SAGAS))
                .param("before", SagaColumns.time(before))
                .query((row, index) -> new Held(row.getLong("count"), row.getString("saga"), row.getString("failure")))
                .list();
    }

    /// Returns the failed inputs from this number on, in order.
    public List<Failed> failed(long from, int limit) {
        return tables.sql(jdbc, """
            SELECT n, s.saga_id, coalesce(s.type, saga_type) AS type, message_type, parked_at, failure,
                coalesce(s.business_key, i.business_key) AS business_key
            FROM %s WHERE failure IS NOT NULL AND n >= :from ORDER BY n LIMIT :limit\
            """.formatted(WITH_SAGAS))
                .param("from", from)
                .param("limit", limit)
                .query((row, index) -> new Failed(
                        row.getLong("n"),
                        row.getObject("saga_id", UUID.class),
                        row.getString("type"),
                        SagaColumns.businessKey(row),
                        row.getString("message_type"),
                        SagaColumns.instant(row, "parked_at"),
                        row.getString("failure")))
                .list();
    }

    /// Deletes the inputs parked before this time that still have no saga, or that no definition reads any more.
    /// A cancellation stays, because the start of its saga may be a dead letter, which can be redriven at any time.
    ///
    /// @return the kind, the type and the saga of each deleted input, for the log
    public List<String> deleteUnclaimed(Instant before) {
        return tables.sql(jdbc, """
            DELETE FROM saga_input WHERE n = ANY (ARRAY(
                SELECT n FROM %s
                WHERE parked_at < :before AND s.saga_id IS NULL AND kind <> 'CANCELLATION' AND (kind <> 'UNREAD'
                    OR (saga_type, topic, message_type) NOT IN (SELECT saga_type, topic, message_type FROM saga_route))
                FOR UPDATE OF i SKIP LOCKED))
            RETURNING concat_ws(' ', kind, nullif(message_type, ''), 'for', nullif(saga_type, ''),
                coalesce(nullif(business_key, ''), saga_id::text, message_key))\
            """.formatted(WITH_SAGAS))
                .param("before", SagaColumns.time(before))
                .query((row, _) -> row.getString(1))
                .list();
    }

    /// Excludes inputs from scans if they were parked before `before` and their saga has not started. The saga's
    /// start resumes them, unless it was in progress when they were parked. They are therefore checked again
    /// whenever their age has doubled. Needs a transaction.
    ///
    /// @param keep the age at which an input that expires is checked again at the latest
    public void deferEarly(Instant before, Instant now, Duration keep) {
        // Lock first, so that a concurrent start either waits for this transaction or is seen by the update.
        var numbers = tables.sql(jdbc, """
            SELECT n FROM %s WHERE parked_at < :before AND kind <> 'UNREAD' AND s.saga_id IS NULL
            FOR UPDATE OF i SKIP LOCKED\
            """.formatted(WITH_SAGAS))
                .param("before", SagaColumns.time(before))
                .query(Long.class)
                .list();
        if (!numbers.isEmpty()) {
            tables.sql(jdbc, """
                UPDATE saga_input i
                SET deferred_until = least(:now + (:now - parked_at),
                    CASE WHEN kind <> 'CANCELLATION' THEN parked_at + :keepMs * interval '1 millisecond' END)
                WHERE n = ANY (:numbers) AND NOT EXISTS (SELECT FROM saga_instance s WHERE %s OFFSET 0)\
                """.formatted(IS_FOR_SAGA))
                    .param("now", SagaColumns.time(now))
                    .param("keepMs", keep.toMillis())
                    .param("numbers", numbers.toArray(Long[]::new))
                    .update();
        }
    }

    /// Includes deferred inputs in scans again once their deferral has expired.
    public void resumeDue(Instant now) {
        tables.sql(jdbc, """
            UPDATE saga_input SET deferred_until = NULL WHERE n = ANY (ARRAY(
                SELECT n FROM saga_input WHERE deferred_until <= ? FOR UPDATE SKIP LOCKED))\
            """).param(SagaColumns.time(now)).update();
    }

    private static Entry entry(ResultSet row, int index) throws SQLException {
        var address = new Address(
                row.getObject("saga_id", UUID.class), row.getString("saga_type"), row.getString("business_key"));
        var envelope = ParkedInput.envelope(
                row.getString("topic"),
                row.getString("message_key"),
                row.getString("message_type"),
                row.getString("caused_by"),
                row.getBytes("payload"));
        return new Entry(row.getLong("n"), new ParkedInput(Kind.valueOf(row.getString("kind")), address, envelope));
    }
}
