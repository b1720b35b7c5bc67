package io.highwater.saga.running.persistence;

import io.highwater.outbox.UuidV7;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.running.SagaMachines;
import io.highwater.saga.running.SagaViews;
import io.highwater.saga.running.Sagas;
import io.highwater.saga.running.Timelines;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads sagas for operators.
@Repository
class JdbcSagaViews implements SagaViews {
    private static final String SELECT = """
        SELECT saga_id, type, business_key, status, step, reason, started_at, updated_at FROM saga_instance\
        """;

    private final JdbcClient jdbc;
    private final Sagas sagas;
    private final SagaMachines machines;
    private final Timelines timelines;
    private final Clock clock;

    JdbcSagaViews(JdbcClient jdbc, Sagas sagas, SagaMachines machines, Timelines timelines, Clock clock) {
        this.jdbc = jdbc;
        this.sagas = sagas;
        this.machines = machines;
        this.timelines = timelines;
        this.clock = clock;
    }

    @Override
    public List<Summary> find(Filter filter) {
        var conditions = new Conditions();
        if (!filter.states().isEmpty()) {
            // No parameter: a plan for any state could not use the small indexes of what is not completed.
            conditions.add(filter.states().stream()
                    .sorted()
                    .map("'%s'"::formatted)
                    .collect(Collectors.joining(", ", "status IN (", ")")));
        }
        filter.businessKey().ifPresent(key -> conditions.add("business_key = :key", "key", key));
        filter.traceId().ifPresent(id -> conditions.add("substr(traceparent, 4, 32) = :trace", "trace", id));
        filter.step().ifPresent(step -> {
            conditions.add("step = :step", "step", step);
            if (!step.isEmpty()) {
                // Sagas that have ended await no step.
                conditions.add("status NOT IN ('COMPLETED', 'REJECTED')");
            }
        });
        filter.startedBefore().ifPresent(time -> {
            conditions.add("started_at < :before", "before", Timestamp.from(time));
            // An id is made just before its saga starts. So the search can begin there, not at the youngest saga.
            conditions.add("saga_id < :nextId", "nextId", UuidV7.firstAt(time.plusMillis(1)));
        });
        filter.after().ifPresent(id -> conditions.add("saga_id < :after", "after", id));
        return jdbc.sql("%s%s ORDER BY saga_id DESC LIMIT :limit".formatted(SELECT, conditions.where()))
                .params(conditions.parameters())
                .param("limit", filter.limit())
                .query(JdbcSagaViews::summary)
                .list();
    }

    @Override
    public Optional<Details> get(UUID sagaId) {
        return sagas.findById(sagaId).map(stored -> new Details(machines.running(stored), timelines.of(sagaId)));
    }

    @Override
    public Map<SagaStatus, Load> load() {
        var load = new EnumMap<SagaStatus, Load>(SagaStatus.class);
        jdbc.sql("""
            SELECT status, count(*) AS sagas, min(started_at) AS oldest FROM saga_instance
            WHERE status NOT IN ('COMPLETED', 'REJECTED') GROUP BY status\
            """).query(row -> {
            var oldest = Duration.between(row.getTimestamp("oldest").toInstant(), clock.instant());
            load.put(SagaStatus.valueOf(row.getString("status")), new Load(row.getLong("sagas"), oldest));
        });
        return load;
    }

    private static Summary summary(ResultSet row, int number) throws SQLException {
        return new Summary(
                row.getObject("saga_id", UUID.class),
                row.getString("type"),
                row.getString("business_key"),
                SagaStatus.valueOf(row.getString("status")),
                row.getString("step"),
                row.getString("reason"),
                row.getTimestamp("started_at").toInstant(),
                row.getTimestamp("updated_at").toInstant());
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
            return clauses.isEmpty() ? "" : " WHERE " + String.join(" AND ", clauses);
        }

        Map<String, Object> parameters() {
            return parameters;
        }
    }
}
