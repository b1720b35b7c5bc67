package io.highwater.saga.internal.store;

import io.highwater.outbox.internal.schema.Tables;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Accesses the table `saga_route`, which lists the message types that the definitions of all instances read.
///
/// Thread-safety: any thread.
public final class SharedRoutes {
    private final JdbcClient jdbc;
    private final Tables tables;

    public SharedRoutes(DataSource database, Tables tables) {
        this.jdbc = JdbcClient.create(database);
        this.tables = tables;
    }

    /// A message type that a saga type reads from a topic.
    public record Route(String sagaType, String topic, String messageType) {}

    public Set<Route> all() {
        return jdbc.sql(tables.in("SELECT saga_type, topic, message_type FROM saga_route"))
                .query((row, number) -> new Route(row.getString(1), row.getString(2), row.getString(3)))
                .set();
    }

    /// Upserts a version's routes in sorted order, so that instances that start together do not deadlock.
    public void announce(Version version, List<Route> routes, Instant now) {
        jdbc.sql(tables.in("""
            INSERT INTO saga_route (saga_type, version, topic, message_type, seen_at)
            SELECT DISTINCT :type, :version, topic, message, :now FROM unnest(:topics, :messages) AS r (topic, message)
            ORDER BY topic, message
            ON CONFLICT (saga_type, version, topic, message_type) DO UPDATE SET seen_at = excluded.seen_at\
            """))
                .param("type", version.type())
                .param("version", version.number())
                .param("topics", routes.stream().map(Route::topic).toArray(String[]::new))
                .param("messages", routes.stream().map(Route::messageType).toArray(String[]::new))
                .param("now", SagaColumns.time(now))
                .update();
    }

    /// Deletes the routes that were last announced before this time, unless sagas of their version still run.
    public void deleteUnused(Instant before) {
        jdbc.sql(tables.in("""
            DELETE FROM saga_route WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM saga_route WHERE seen_at < ? AND (saga_type, version) NOT IN (
                    SELECT DISTINCT type, version FROM saga_instance WHERE status NOT IN ('COMPLETED', 'REJECTED'))
                FOR UPDATE SKIP LOCKED))\
            """)).param(SagaColumns.time(before)).update();
    }
}
