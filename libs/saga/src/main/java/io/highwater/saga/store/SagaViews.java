package io.highwater.saga.store;

import io.highwater.outbox.UuidV7;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.internal.store.ExactDataRows;
import io.highwater.saga.internal.store.SagaColumns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Reads sagas for applications and operators, without locking them. A transaction sees its own changes. With
/// tenants, it reads those of the current one.
///
/// Thread-safety: any thread.
public final class SagaViews {
    private static final String NOT_ENDED = "status NOT IN ('COMPLETED', 'REJECTED')";

    /// Leaves out a saga that needs an operator after its end, for which it needs no definition.
    private static final String HAS_STEPS_LEFT = NOT_ENDED + " AND state -> 'awaiting' IS NOT NULL";

    /// The subquery keeps a generic plan from reading all sagas in the order of their ids.
    private static final String HAS_OR_HAD_KEY =
            "saga_id = ANY (ARRAY(SELECT saga_id FROM saga_instance WHERE business_key = :key OR %s))"
                    .formatted(SagaColumns.HAD_KEY);

    private static final String HAS_ANY_ID = """
        saga_id = ANY (ARRAY(SELECT saga_id FROM saga_instance
            WHERE saga_id = :id OR substr(traceparent, 4, 32) = lower(:text) OR business_key = :text OR %s))\
        """.formatted(SagaColumns.HAD_KEY.replace(":key", ":text"));

    private static final int SHORT_KEY_CHARS = 6;
    /// A key that a saga has released is followed by its id.
    private static final String HAS_SHORT_KEY = """
        saga_id = ANY (ARRAY(SELECT saga_id FROM saga_instance WHERE CASE WHEN strpos(business_key, :text) > 0
            THEN right(replace(business_key, ' ' || saga_id, ''), 6) = :text END))\
        """;

    private static final Pattern SAGA_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final String AWAITED =
            "SELECT step UNION ALL SELECT jsonb_array_elements(state -> 'alongside') ->> 'step'";

    private final JdbcClient jdbc;
    private final Tables tables;
    private final ExactDataRows exactRows;

    public SagaViews(DataSource database, Tables tables) {
        this.tables = tables;
        this.jdbc = JdbcClient.create(database);
        this.exactRows = new ExactDataRows(jdbc, tables);
    }

    /// The criteria for finding sagas. An empty criterion matches all sagas.
    ///
    /// @param step matches sagas that await this step, or one of its elements
    /// @param startedBefore matches sagas that started before this time
    /// @param after the id of the last saga on the previous page
    public record Filter(
            Set<SagaStatus> states,
            Optional<String> businessKey,
            Optional<String> traceId,
            Optional<String> step,
            Optional<Instant> startedBefore,
            Optional<UUID> after,
            int limit) {
        public Filter {
            states = Set.copyOf(states);
        }
    }

    /// One saga in a list.
    ///
    /// @param step the step whose reply is awaited, the most urgent of several; empty when the saga has ended
    public record Summary(
            UUID sagaId,
            String type,
            int version,
            String businessKey,
            SagaStatus status,
            String step,
            String reason,
            Instant startedAt,
            Instant updatedAt) {}

    /// The number of sagas with one status.
    ///
    /// @param oldest the start time of the oldest of these sagas
    public record Load(long count, Instant oldest) {}

    /// A group of sagas that have not ended and that started under the same definition, with its oldest saga.
    public record Cohort(long count, StoredSaga oldest) {}

    public Optional<StoredSaga> get(UUID sagaId) {
        return select(SagaColumns.SELECT_SAGA + "WHERE saga_id = :id /*[AND tenant = :tenant]*/")
                .param("id", sagaId)
                .query(SagaColumns::saga)
                .optional()
                .map(exactRows::restore);
    }

    /// Returns the saga with this key: the latest if it was [reused][io.highwater.saga.Sagas#startIfNotRunning].
    public Optional<StoredSaga> get(String type, String businessKey) {
        return select(SagaColumns.SELECT_SAGA + "WHERE type = :type AND business_key = :key /*[AND tenant = :tenant]*/")
                .param("type", type)
                .param("key", businessKey)
                .query(SagaColumns::saga)
                .optional()
                .map(exactRows::restore);
    }

    /// Returns a saga's timeline, oldest entry first.
    public List<TimelineEntry> timeline(UUID sagaId) {
        return select("""
            SELECT at, what, actor, step, detail FROM saga_log WHERE saga_id = :id
              /*[AND EXISTS (SELECT FROM saga_instance WHERE saga_id = :id AND tenant = :tenant)]*/ ORDER BY n\
            """)
                .param("id", sagaId)
                .query((row, number) -> new TimelineEntry(
                        SagaColumns.instant(row, "at"),
                        TimelineEntry.What.valueOf(row.getString("what")),
                        row.getString("actor"),
                        row.getString("step"),
                        row.getString("detail")))
                .list();
    }

    /// Returns the sagas that match the filter, newest first.
    public List<Summary> find(Filter filter) {
        return find(filter, new Conditions());
    }

    /// Like [#find], for the sagas that have this text as their id, business key or trace id. Six characters also
    /// match the end of a key, as the log shows it, which reads the whole table.
    public List<Summary> search(String text, Filter filter) {
        var conditions = new Conditions();
        if (text.length() == SHORT_KEY_CHARS) {
            conditions.add(HAS_SHORT_KEY, "text", text);
        } else {
            conditions.add(HAS_ANY_ID, "text", text);
            conditions.parameters.put("id", SAGA_ID.matcher(text).matches() ? UUID.fromString(text) : new UUID(0, 0));
        }
        return find(filter, conditions);
    }

    private List<Summary> find(Filter filter, Conditions conditions) {
        if (!filter.states().isEmpty()) {
            // Inlined, because a generic plan could not use the partial indexes on sagas that are not completed.
            conditions.add(filter.states().stream()
                    .sorted()
                    .map("'%s'"::formatted)
                    .collect(Collectors.joining(", ", "status IN (", ")")));
        }
        filter.businessKey().ifPresent(key -> conditions.add(HAS_OR_HAD_KEY, "key", key));
        filter.traceId().ifPresent(id -> conditions.add("substr(traceparent, 4, 32) = :trace", "trace", id));
        filter.step().ifPresent(step -> {
            conditions.add(
                    "EXISTS (SELECT FROM (%s) AS awaited (name) WHERE name = :step OR starts_with(name, :step || '['))"
                            .formatted(AWAITED),
                    "step",
                    step);
            if (!step.isEmpty()) {
                // Sagas that have ended await no step.
                conditions.add(NOT_ENDED);
            }
        });
        filter.startedBefore().ifPresent(time -> {
            conditions.add("started_at < :before", "before", SagaColumns.time(time));
            // An id is generated just before its saga starts, so this bound lets the scan skip newer sagas.
            conditions.add("saga_id < :nextId", "nextId", UuidV7.firstAt(time.plusMillis(1)));
        });
        filter.after().ifPresent(id -> conditions.add("saga_id < :after", "after", id));
        return select("""
            SELECT saga_id, type, version, business_key, status, step, reason, started_at, updated_at
            FROM saga_instance WHERE %s /*[AND tenant = :tenant]*/ ORDER BY saga_id DESC LIMIT :limit\
            """.formatted(conditions.where()))
                .params(conditions.parameters)
                .param("limit", filter.limit())
                .query(SagaViews::summary)
                .list();
    }

    /// Counts the sagas that have not ended, by status.
    public Map<SagaStatus, Load> load() {
        return load(NOT_ENDED + " /*[AND tenant = :tenant]*/");
    }

    /// Counts like [#load], but for all tenants that share the current one's tables.
    public Map<SagaStatus, Load> loadOfDatabase() {
        return load(NOT_ENDED);
    }

    private Map<SagaStatus, Load> load(String condition) {
        var load = new EnumMap<SagaStatus, Load>(SagaStatus.class);
        select("SELECT status, count(*), min(started_at) FROM saga_instance WHERE %s GROUP BY status"
                        .formatted(condition))
                .query(row -> {
                    load.put(
                            SagaStatus.valueOf(row.getString("status")),
                            new Load(row.getLong("count"), SagaColumns.instant(row, "min")));
                });
        return load;
    }

    /// Groups the sagas that have not ended by type, version and steps, for all tenants in these tables.
    public List<Cohort> cohorts() {
        return cohorts("""
            SELECT saga_instance.*, count FROM saga_instance JOIN (
                SELECT min(saga_id::text)::uuid AS saga_id, count(*) FROM saga_instance WHERE %s
                GROUP BY type, version, outline,
                    CASE outline WHEN '' THEN jsonb_path_query_array(state, '$.steps[*].name') END
            ) AS cohort USING (saga_id) ORDER BY type, version, saga_id\
            """.formatted(HAS_STEPS_LEFT));
    }

    /// Groups the sagas that have not ended by type, version and the name of each non-null field in their data.
    /// Returns only the 1,000 largest groups, because map keys count as field names.
    public List<Cohort> cohortsByField() {
        return cohorts("""
            SELECT saga_instance.*, count FROM saga_instance JOIN (
                SELECT DISTINCT min(saga_id::text)::uuid AS saga_id, count(*) FROM saga_instance, LATERAL (
                    SELECT DISTINCT key FROM jsonb_path_query(data, 'strict $.**') AS part,
                        jsonb_each(CASE jsonb_typeof(part) WHEN 'object' THEN part END)
                    WHERE value <> 'null') AS field
                WHERE %s GROUP BY type, version, key ORDER BY count DESC LIMIT 1000
            ) AS cohort USING (saga_id) ORDER BY count, saga_id\
            """.formatted(HAS_STEPS_LEFT));
    }

    private List<Cohort> cohorts(String sql) {
        return select(sql)
                .query((row, number) -> new Cohort(row.getLong("count"), SagaColumns.saga(row, number)))
                .list()
                .stream()
                .map(cohort -> new Cohort(cohort.count(), exactRows.restore(cohort.oldest())))
                .toList();
    }

    private JdbcClient.StatementSpec select(String sql) {
        return tables.sql(jdbc, sql);
    }

    private static Summary summary(ResultSet row, int number) throws SQLException {
        return new Summary(
                row.getObject("saga_id", UUID.class),
                row.getString("type"),
                row.getInt("version"),
                SagaColumns.businessKey(row),
                SagaStatus.valueOf(row.getString("status")),
                row.getString("step"),
                row.getString("reason"),
                SagaColumns.instant(row, "started_at"),
                SagaColumns.instant(row, "updated_at"));
    }

    /// The parts of a WHERE clause and their parameters.
    private static final class Conditions {
        private final List<String> clauses = new ArrayList<>();
        private final Map<String, Object> parameters = new HashMap<>();

        void add(String clause) {
            clauses.add(clause);
        }

        void add(String clause, String name, Object value) {
            add(clause);
            parameters.put(name, value);
        }

        String where() {
            return clauses.isEmpty() ? "true" : String.join(" AND ", clauses);
        }
    }
}
