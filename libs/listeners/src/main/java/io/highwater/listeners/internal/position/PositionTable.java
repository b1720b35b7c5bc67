package io.highwater.listeners.internal.position;

import io.highwater.outbox.internal.schema.Tables;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Reads and writes the table `inbox_position`, which holds a copy of the groups' offsets.
///
/// Thread-safety: any thread.
public final class PositionTable {
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final Tables tables;

    public PositionTable(DataSource database, Tables tables) {
        this.jdbc = JdbcClient.create(database);
        // The application's connection pool may have auto-commit disabled.
        this.transactions = new TransactionTemplate(new JdbcTransactionManager(database));
        this.tables = tables;
    }

    /// @param offset the next offset to read
    record Position(GroupPartition place, long offset, Instant reachedAt) {}

    Optional<Position> find(GroupPartition place) {
        return jdbc.sql(
                        tables.in(
                                "SELECT next_offset, reached_at FROM inbox_position WHERE (consumer, topic, partition) = (?, ?, ?)"))
                .params(
                        place.group(),
                        place.partition().topic(),
                        place.partition().partition())
                .query((row, number) ->
                        new Position(place, row.getLong(1), row.getTimestamp(2).toInstant()))
                .optional();
    }

    /// Stores positions. The latest timestamp wins, as a partition's former owner may save after the new one. Also
    /// deletes other groups' rows that are a year old, as some applications generate a group id at each start.
    void save(List<Position> positions) {
        var upsert = jdbc.sql(tables.in("""
            WITH forgotten AS (
                DELETE FROM inbox_position WHERE consumer <> ALL (:groups) AND reached_at < now() - interval '1 year')
            INSERT INTO inbox_position AS stored (consumer, topic, partition, next_offset, reached_at)
            SELECT * FROM unnest(:groups, :topics, :partitions, :offsets, :times::timestamptz[]) ORDER BY 1, 2, 3
            ON CONFLICT (consumer, topic, partition) DO UPDATE
            SET next_offset = excluded.next_offset, reached_at = excluded.reached_at
            WHERE stored.reached_at <= excluded.reached_at\
            """))
                .param(
                        "groups",
                        positions.stream().map(it -> it.place().group()).toArray(String[]::new))
                .param(
                        "topics",
                        positions.stream()
                                .map(it -> it.place().partition().topic())
                                .toArray(String[]::new))
                .param(
                        "partitions",
                        positions.stream()
                                .mapToInt(it -> it.place().partition().partition())
                                .toArray())
                .param("offsets", positions.stream().mapToLong(Position::offset).toArray())
                .param(
                        "times",
                        positions.stream().map(it -> it.reachedAt().toString()).toArray(String[]::new));
        transactions.executeWithoutResult(transaction -> upsert.update());
    }
}
