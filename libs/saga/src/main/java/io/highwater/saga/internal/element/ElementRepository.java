package io.highwater.saga.internal.element;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.internal.store.ExactData;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Accesses the table `saga_element`. The caller must have a transaction and hold the saga's lock.
///
/// Thread-safety: any thread.
final class ElementRepository {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final TypeReference<Map<String, String>> TYPES = new TypeReference<>() {};

    private final JdbcClient jdbc;
    private final Tables tables;

    ElementRepository(DataSource database, Tables tables) {
        this.jdbc = JdbcClient.create(database);
        this.tables = tables;
    }

    record Row(int index, ExactData value, boolean hasReply) {}

    /// The oldest of the `count` sagas of one version that have elements in this step.
    record Sample(UUID sagaId, String step, long count) {}

    /// Returns one sample for each saga version and step. Needs no transaction and no lock.
    List<Sample> samples() {
        return jdbc.sql(tables.in("""
            SELECT min(saga_id::text)::uuid AS saga_id, e.step, count(*)
            FROM saga_element e JOIN saga_instance USING (saga_id)
            WHERE position = 0 GROUP BY type, version, e.step\
            """))
                .query((row, number) ->
                        new Sample(row.getObject("saga_id", UUID.class), row.getString("step"), row.getLong("count")))
                .list();
    }

    /// Returns the elements from `first` to `last` inclusive, in order.
    List<Row> find(UUID sagaId, String step, int first, int last) {
        return jdbc.sql(tables.in("""
            SELECT position, value, types, has_reply FROM saga_element
            WHERE saga_id = ? AND step = ? AND position BETWEEN ? AND ? ORDER BY position\
            """))
                .params(sagaId, step, first, last)
                .query((row, number) -> new Row(
                        row.getInt("position"),
                        new ExactData(row.getString("value"), JSON.readValue(row.getString("types"), TYPES), false),
                        row.getBoolean("has_reply")))
                .list();
    }

    void save(UUID sagaId, String step, List<Row> rows) {
        jdbc.sql(tables.in("""
            INSERT INTO saga_element (saga_id, step, position, value, types, has_reply)
            SELECT ?, ?, position::integer, value, types, has_reply::boolean
            FROM unnest(?, ?, ?, ?) AS element (position, value, types, has_reply)
            ON CONFLICT (saga_id, step, position) DO UPDATE
            SET value = excluded.value, types = excluded.types, has_reply = excluded.has_reply\
            """))
                .params(
                        sagaId,
                        step,
                        column(rows, Row::index),
                        column(rows, row -> row.value().json()),
                        column(rows, row -> JSON.writeValueAsString(row.value().types())),
                        column(rows, Row::hasReply))
                .update();
    }

    void delete(UUID sagaId) {
        jdbc.sql(tables.in("DELETE FROM saga_element WHERE saga_id = ?"))
                .param(sagaId)
                .update();
    }

    private static String[] column(List<Row> rows, Function<Row, Object> value) {
        return rows.stream().map(value).map(Object::toString).toArray(String[]::new);
    }
}
