package io.highwater.saga.internal.store;

import io.highwater.outbox.UuidV7;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Placement;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.store.StoredSaga;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Writes sagas, and locks those that it reads until the caller's transaction ends.
///
/// Thread-safety: any thread.
public final class SagaStore {
    public static final Schema SCHEMA = new Schema(
            "sagas",
            "saga_instance",
            List.of(
                    "io/highwater/saga/schema/1-sagas.sql",
                    "io/highwater/saga/schema/2-versions.sql",
                    "io/highwater/saga/schema/3-inputs.sql",
                    "io/highwater/saga/schema/4-early-inputs.sql",
                    "io/highwater/saga/schema/5-elements.sql",
                    "io/highwater/saga/schema/6-starts.sql",
                    "io/highwater/saga/schema/7-queues.sql"),
            List.of(
                    new Schema.Mark(1, "saga_instance", "saga_id", "business_key", "state", "wake_at", "failed_turns"),
                    new Schema.Mark(1, "saga_log", "n", "saga_id", "at", "what", "actor", "step", "detail"),
                    new Schema.Mark(2, "saga_instance", "version", "outline"),
                    new Schema.Mark(3, "saga_input", "kind", "payload", "parked_at"),
                    new Schema.Mark(3, "saga_route", "message_type", "seen_at"),
                    new Schema.Mark(4, "saga_input", "deferred_until"),
                    new Schema.Mark(5, "saga_element", "saga_id", "step", "position", "value", "types", "has_reply"),
                    new Schema.Mark(6, "saga_instance", "start_digest"),
                    new Schema.Mark(7, "saga_answer", "topic", "answered_at", "sent_at"),
                    new Schema.Mark(7, "saga_queued", "saga_id", "hidden_until")));

    private static final String HAS_KEY = "type = :type AND business_key = :key /*[AND tenant = :tenant]*/";

    /// A message can name any saga's id, even one of another tenant.
    private static final String HAS_ID = "saga_id = :id /*[AND tenant = :tenant]*/";

    /// SQL that resumes the deferred inputs of a new saga, so that the next scan delivers them.
    private static final String RESUME_INPUTS =
            ", resumed AS (UPDATE saga_input i SET deferred_until = NULL FROM s WHERE " + ParkedInputs.IS_FOR_SAGA
                    + ")";

    private static final String INSERT_ENTRIES = """
        INSERT INTO saga_log (saga_id, at, what, actor, step, detail)
        SELECT :id, at::timestamptz, what, actor, step, detail
        FROM unnest(:times, :whats, :actors, :steps, :details) AS entry (at, what, actor, step, detail)\
        """;

    private static final String MOVE = """
        WITH moved AS (
          UPDATE saga_instance SET state = :state::jsonb, status = :status, step = :step, reason = left(:reason, 64),
              wake_at = :wakeAt::timestamptz, failed_turns = 0, updated_at = :now, data = coalesce(:data::jsonb, data)
          WHERE saga_id = :id)
        """ + INSERT_ENTRIES;

    private static final String SELECT_TO_LOCK =
            """
        SELECT %s, failed_turns > 0 OR EXISTS (SELECT FROM saga_input i WHERE %s) AS has_parked
        FROM saga_instance s WHERE
        """.formatted(SagaColumns.SAGA_WITHOUT_LISTS, ParkedInputs.IS_FOR_SAGA);

    /// All these sagas are in memory at once. The limit is low, because it applies to compressed values.
    private static final String LOCK_SMALL = SELECT_TO_LOCK + """
        saga_id = ANY (:ids) /*[AND tenant = :tenant]*/
            AND pg_column_size(state) + CASE WHEN outline LIKE '%[*]%' THEN 0 ELSE pg_column_size(data) END <= 4096
        FOR NO KEY UPDATE SKIP LOCKED\
        """;

    private final JdbcClient jdbc;
    private final Tables tables;
    private final Placement placement;
    private final ExactDataRows exactRows;

    public SagaStore(DataSource database, Tables tables, Placement placement) {
        this.placement = placement;
        this.tables = tables;
        this.jdbc = JdbcClient.create(database);
        this.exactRows = new ExactDataRows(jdbc, tables);
    }

    /// Inserts a saga unless one with its type and business key exists. Waits for a concurrent insert of that key.
    ///
    /// @param startDigest identifies the data with which the saga starts
    /// @return whether the saga was inserted
    /// @throws io.highwater.outbox.schema.SetupException if no scan would find it
    public boolean add(StoredSaga saga, String startDigest) {
        var row = columnsOf(saga)
                .addValue("type", saga.type())
                .addValue("version", saga.version())
                .addValue("digest", startDigest)
                .addValue("outline", saga.outline())
                .addValue("key", saga.businessKey())
                .addValue("data", SagaColumns.json(saga.data()))
                .addValue("traceparent", saga.traceparent());
        var added = tables.sql(jdbc, """
            WITH s AS (
              INSERT INTO saga_instance (saga_id, type, version, outline, business_key, data, state, status, step,
                                         wake_at, traceparent, started_at, updated_at, start_digest /*[, tenant]*/)
              VALUES (:id, :type, :version, :outline, :key, :data::jsonb, :state::jsonb, :status, :step,
                      :wakeAt::timestamptz, :traceparent, :now, :now, :digest /*[, :tenant]*/)
              ON CONFLICT (type, business_key /*[, tenant]*/) DO NOTHING
              RETURNING saga_id, type, business_key /*[, tenant]*/)%s
            SELECT %s FROM s\
            """.formatted(RESUME_INPUTS, Placement.PLACE))
                .params(row.getValues())
                .query(String.class)
                .optional();
        added.ifPresent(place -> placement.requirePolled(place, "saga"));
        return added.isPresent();
    }

    /// Reads a saga with its data, and does not wait for its lock.
    public Optional<StoredSaga> find(UUID sagaId) {
        return jdbc.sql(tables.in(SagaColumns.SELECT_SAGA + "WHERE saga_id = ?"))
                .param(sagaId)
                .query(SagaColumns::saga)
                .optional()
                .map(exactRows::restore);
    }

    /// Returns the digest of the data with which a saga started, or empty if an earlier release started it.
    public Optional<String> startDigestOf(UUID sagaId) {
        return jdbc.sql(tables.in(
                        "SELECT start_digest FROM saga_instance WHERE saga_id = ? AND start_digest IS NOT NULL"))
                .param(sagaId)
                .query(String.class)
                .optional();
    }

    /// Locks and returns a saga. The data of a saga with a `ForEach` step is not loaded; see [#withData].
    public Optional<StoredSaga> lock(UUID sagaId) {
        return locking(HAS_ID).param("id", sagaId).query(SagaStore::lockedSaga).optional();
    }

    public Optional<StoredSaga> lock(String type, String businessKey) {
        var params = Map.of("type", type, "key", businessKey);
        var exists = "SELECT EXISTS (SELECT FROM saga_instance WHERE %s)".formatted(HAS_KEY);
        Optional<StoredSaga> saga;
        // A statement that waited for the lock while the key passed to a new saga finds neither row, so retry.
        do {
            saga = locking(HAS_KEY).params(params).query(SagaStore::lockedSaga).optional();
        } while (saga.isEmpty()
                && tables.sql(jdbc, exists).params(params).query(Boolean.class).single());
        return saga;
    }

    /// Locks and returns those of the sagas that exist and are small, like [#lock(UUID)]. It skips locked ones, so
    /// that neither a deadlock nor a slow local step holds up the others.
    public List<StoredSaga> lockSmallAmong(List<UUID> sagaIds) {
        return tables.sql(jdbc, LOCK_SMALL)
                .param("ids", sagaIds.toArray(UUID[]::new))
                .query(SagaStore::lockedSaga)
                .list();
    }

    /// Loads the data of a saga that the caller has locked, if the locking query omitted it.
    public StoredSaga withData(StoredSaga saga) {
        if (!saga.data().isEmpty()) {
            return saga;
        }
        var data = jdbc.sql(tables.in("SELECT data FROM saga_instance WHERE saga_id = ?"))
                .param(saga.id())
                .query(String.class)
                .single();
        var exact = saga.exactData();
        return exactRows.restore(saga.with(data, exact == null ? null : exact.checkedAgainst(data), saga.replies()));
    }

    /// Moves the exact data out of the state of a locked saga that awaits elements, to keep the state small.
    public StoredSaga setExactDataAside(StoredSaga saga) {
        return exactRows.setAside(saga);
    }

    /// Frees the business key of an ended saga, which the caller has locked, and deletes the inputs parked under
    /// that key. The saga id is appended to the row's key, because the key is unique for each type.
    public void releaseKey(StoredSaga ended) {
        tables.sql(
                        jdbc,
                        "DELETE FROM saga_input WHERE saga_type = :type AND business_key = :key /*[AND tenant = :tenant]*/")
                .param("type", ended.type())
                .param("key", ended.businessKey())
                .update();
        jdbc.sql(tables.in("UPDATE saga_instance SET business_key = business_key || ' ' || saga_id WHERE saga_id = ?"))
                .param(ended.id())
                .update();
    }

    /// Returns the id of the earlier saga with the same business key that this command belongs to, if any.
    public Optional<UUID> predecessorWith(UUID commandId, StoredSaga saga) {
        return tables
                .sql(
                        jdbc,
                        SagaColumns.SELECT_SAGA + "WHERE type = :type /*[AND tenant = :tenant]*/ AND "
                                + SagaColumns.HAD_KEY)
                .param("type", saga.type())
                .param("key", saga.businessKey())
                .query(SagaColumns::saga)
                .list()
                .stream()
                .filter(earlier -> earlier.state().hasCommand(earlier.id(), commandId))
                .map(StoredSaga::id)
                .findFirst();
    }

    /// Tries to lock a saga without waiting.
    ///
    /// @return the saga as last committed if another transaction holds its lock; otherwise empty
    public Optional<StoredSaga> lockedByOther(ParkedInput.Address address) {
        var condition = address.sagaId() == null ? HAS_KEY : HAS_ID;
        return tables.sql(jdbc, SagaColumns.SELECT_SAGA + """
            WHERE %1$s AND NOT EXISTS (SELECT FROM saga_instance WHERE %1$s FOR NO KEY UPDATE SKIP LOCKED)\
            """.formatted(condition))
                .param("id", address.sagaId())
                .param("type", address.type())
                .param("key", address.businessKey())
                .query(SagaColumns::saga)
                .optional();
    }

    /// Waits up to `limit` to lock a saga. In either case the caller's transaction continues, with its
    /// `lock_timeout` unchanged.
    public void awaitLock(UUID sagaId, Duration limit) {
        jdbc.sql(tables.in("""
            DO $wait$ DECLARE usual text := current_setting('lock_timeout'); BEGIN
                SET LOCAL lock_timeout = %s;
                PERFORM FROM saga_instance WHERE saga_id = '%s' FOR NO KEY UPDATE;
                PERFORM set_config('lock_timeout', usual, true);
            EXCEPTION WHEN lock_not_available THEN NULL;
            END $wait$\
            """.formatted(limit.toMillis(), sagaId))).update();
    }

    /// What a scan of one database has to do.
    ///
    /// @param busyTenants those that have a due saga, or a parked input that is not deferred
    /// @param hasQueues whether a saga is [hidden][QueuedSagas#hide]
    public record Work(List<String> busyTenants, boolean hasQueues) {}

    /// Finds the work of one database's tenants with one query.
    public Work workOf(List<String> tenants, Instant now) {
        // A minimum is read from the index, whereas EXISTS may be planned as a scan of all rows.
        var isBusy = tables.tenant().hasTenants() ? """
            (SELECT min(wake_at) FROM saga_instance WHERE tenant = listed.id) <= :now
            OR id IN (SELECT tenant FROM saga_input WHERE deferred_until IS NULL OR deferred_until <= :now)\
            """ : """
            (SELECT min(wake_at) FROM saga_instance) <= :now OR (SELECT min(deferred_until) FROM saga_input) <= :now
            OR EXISTS (SELECT FROM saga_input WHERE deferred_until IS NULL)\
            """;
        return jdbc.sql(tables.in("""
            SELECT ARRAY(SELECT id FROM unnest(:ids::text[]) AS listed (id) WHERE %s),
                (SELECT min(topic) FROM saga_queued) IS NOT NULL\
            """.formatted(isBusy)))
                .param("ids", tenants.toArray(String[]::new))
                .param("now", SagaColumns.time(now))
                .query((row, _) -> new Work(List.of((String[]) row.getArray(1).getArray()), row.getBoolean(2)))
                .single();
    }

    /// Returns the earliest due time of each version that has due sagas.
    public Map<Version, Instant> dueSince(Instant now) {
        var due = new HashMap<Version, Instant>();
        tables.sql(
                        jdbc,
                        "SELECT type, version, min(wake_at) FROM saga_instance WHERE wake_at <= :now /*[AND tenant = :tenant]*/ GROUP BY 1, 2")
                .param("now", SagaColumns.time(now))
                .query(row -> {
                    due.put(new Version(row.getString("type"), row.getInt("version")), SagaColumns.instant(row, "min"));
                });
        return due;
    }

    /// Locks the saga of these versions that has been due the longest, skipping locked sagas, and returns its id.
    public Optional<UUID> lockNextDue(Instant now, Set<Version> versions) {
        return tables.sql(jdbc, """
            SELECT saga_id FROM saga_instance WHERE wake_at <= :now /*[AND tenant = :tenant]*/
                AND array_position(:versions::text[], type || ' version ' || version) IS NOT NULL
            ORDER BY wake_at LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED\
            """)
                .param("now", SagaColumns.time(now))
                .param("versions", Version.names(versions))
                .query(UUID.class)
                .optional();
    }

    /// Stores the next state, data and replies of a saga that the caller has locked, and appends to its timeline.
    public void move(StoredSaga before, StoredSaga after, List<TimelineEntry> entries) {
        var data = after.data().equals(before.data()) ? null : SagaColumns.json(after.data());
        tables.sql(jdbc, MOVE)
                .params(columnsOf(after)
                        .addValue("data", new SqlParameterValue(Types.VARCHAR, data))
                        .getValues())
                .params(columnsOf(entries))
                .update();
    }

    /// Appends entries to a saga's timeline.
    public void note(UUID sagaId, List<TimelineEntry> entries) {
        if (!entries.isEmpty()) {
            tables.sql(jdbc, INSERT_ENTRIES)
                    .param("id", sagaId)
                    .params(columnsOf(entries))
                    .update();
        }
    }

    /// Appends a timeline entry, unless the latest consecutive entries of its kind include the same detail. Does
    /// nothing if the saga does not exist. Needs no lock.
    public void noteOnce(UUID sagaId, TimelineEntry entry) {
        jdbc.sql(tables.in("""
            INSERT INTO saga_log (saga_id, at, what, actor, step, detail)
            SELECT saga_id, :at, :what, :actor, :step, :detail FROM saga_instance WHERE saga_id = :id
                AND NOT EXISTS (SELECT FROM saga_log WHERE saga_id = :id AND detail = :detail
                    AND n > ALL (SELECT n FROM saga_log WHERE saga_id = :id AND what <> :what))\
            """))
                .param("id", sagaId)
                .param("at", SagaColumns.time(entry.at()))
                .param("what", entry.what().name())
                .param("actor", entry.actor())
                .param("step", entry.step())
                .param("detail", SagaColumns.text(entry.detail()))
                .update();
    }

    /// Marks a locked saga's row as having a parked input. A transaction that waits for the lock sees the updated
    /// row, but its snapshot lacks the input.
    public void markParked(UUID sagaId) {
        jdbc.sql(tables.in("UPDATE saga_instance SET failed_turns = greatest(failed_turns, 1) WHERE saga_id = ?"))
                .param(sagaId)
                .update();
    }

    /// Postpones a due saga whose transaction failed, with a back-off that doubles from 1 second to 5 minutes.
    public void postpone(UUID sagaId, Instant now) {
        jdbc.sql(tables.in("""
            UPDATE saga_instance SET failed_turns = failed_turns + 1,
                wake_at = :now + least(1 << least(failed_turns, 16), 300) * interval '1 second'
            WHERE saga_id = :id AND wake_at IS NOT NULL\
            """))
                .param("id", sagaId)
                .param("now", SagaColumns.time(now))
                .update();
    }

    /// Returns the given sagas that were [postponed][#postpone] at least `times` times since they last advanced.
    public Set<UUID> postponedAmong(Set<UUID> sagaIds, int times) {
        return Set.copyOf(jdbc.sql(tables.in(
                        "SELECT saga_id FROM saga_instance WHERE saga_id = ANY (:ids) AND failed_turns >= :times"))
                .param("ids", sagaIds.toArray(UUID[]::new))
                .param("times", times)
                .query((row, number) -> row.getObject(1, UUID.class))
                .list());
    }

    /// Hides a due saga, which the caller has locked, from scans until this time or its next state change.
    public void wakeAt(UUID sagaId, Instant time) {
        jdbc.sql(tables.in("UPDATE saga_instance SET wake_at = ? WHERE saga_id = ?"))
                .params(SagaColumns.time(time), sagaId)
                .update();
    }

    /// Deletes a saga that the caller has locked, with its timeline.
    public void delete(UUID sagaId) {
        jdbc.sql(tables.in("DELETE FROM saga_instance WHERE saga_id = ?"))
                .param(sagaId)
                .update();
    }

    /// Deletes the oldest sagas that ended before this time, with their timelines.
    ///
    /// @return the number of deleted sagas; less than `limit` if none is left
    public int deleteEndedBefore(Instant before, int limit) {
        new Catalog(jdbc, tables).requireOwn(SCHEMA);
        // Ids begin with a timestamp, so the index scan ends at the first id to keep.
        return jdbc.sql(tables.in("""
            DELETE FROM saga_instance WHERE saga_id = ANY (ARRAY(
                SELECT saga_id FROM saga_instance
                WHERE saga_id < :firstKept AND updated_at < :before AND status IN ('COMPLETED', 'REJECTED')
                ORDER BY saga_id LIMIT :limit FOR UPDATE SKIP LOCKED))\
            """))
                .param("firstKept", UuidV7.firstAt(before))
                .param("before", SagaColumns.time(before))
                .param("limit", limit)
                .update();
    }

    private JdbcClient.StatementSpec locking(String condition) {
        return tables.sql(jdbc, SELECT_TO_LOCK + condition + " FOR NO KEY UPDATE");
    }

    private static StoredSaga lockedSaga(ResultSet row, int number) throws SQLException {
        return SagaColumns.saga(row, row.getBoolean("has_parked"));
    }

    private static MapSqlParameterSource columnsOf(StoredSaga saga) {
        var state = saga.state();
        var awaited = state.openByUrgency();
        return new MapSqlParameterSource()
                .addValue("id", saga.id())
                .addValue("state", StateJson.write(saga))
                .addValue("status", state.status().name())
                .addValue("step", awaited.isEmpty() ? "" : awaited.getFirst().step())
                .addValue("reason", SagaColumns.text(state.failure().reason()))
                // Bound as text: for an untyped null, Spring would query the database for the parameter's type.
                .addValue(
                        "wakeAt",
                        new SqlParameterValue(
                                Types.VARCHAR,
                                state.wakeUp().map(Instant::toString).orElse(null)))
                .addValue("now", SagaColumns.time(saga.updatedAt()));
    }

    private static Map<String, String[]> columnsOf(List<TimelineEntry> entries) {
        return Map.of(
                "times", column(entries, entry -> entry.at().toString()),
                "whats", column(entries, entry -> entry.what().name()),
                "actors", column(entries, TimelineEntry::actor),
                "steps", column(entries, TimelineEntry::step),
                "details", column(entries, entry -> SagaColumns.text(entry.detail())));
    }

    private static String[] column(List<TimelineEntry> entries, Function<TimelineEntry, String> value) {
        return entries.stream().map(value).toArray(String[]::new);
    }
}
