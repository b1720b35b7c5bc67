package io.highwater.listeners.internal.readmodel;

import io.highwater.outbox.consume.ReadModelStatus;
import io.highwater.outbox.consume.ReplayRequest;
import io.highwater.outbox.internal.schema.Tables;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Reads and writes the tables `inbox_replay` and `inbox_progress`. A statement joins the caller's transaction.
///
/// A handler's transaction holds two shared locks, and a replay both exclusive ones. The advisory lock is fair, so busy
/// handlers cannot starve a replay. The row lock also fails a transaction whose snapshot is older than the replay.
///
/// Thread-safety: any thread.
public final class ReplayTables {
    private static final int SHOWN_REPLAYS = 20;

    private final JdbcClient jdbc;
    private final Tables tables;

    public ReplayTables(DataSource database, Tables tables) {
        this.jdbc = JdbcClient.create(database);
        this.tables = tables;
    }

    /// Keeps a replay from beginning until the transaction ends. Returns false if one has begun since this generation.
    boolean enter(String group, int generation) {
        return sql("""
                    SELECT generation FROM inbox_replay
                    WHERE consumer = :group AND generation = :generation AND is_current
                      AND pg_try_advisory_xact_lock_shared(hashtextextended('read model ' || :group, 0))
                    FOR KEY SHARE\
                    """, group)
                .param("generation", generation)
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    /// Waits for the running handlers of all instances, and keeps new ones out until the transaction ends.
    void lock(String group) {
        sql("SELECT FROM pg_advisory_xact_lock(hashtextextended('read model ' || :group, 0))", group)
                .query()
                .listOfRows();
    }

    Optional<Integer> numberOf(String group) {
        return sql("SELECT generation FROM inbox_replay WHERE consumer = :group AND is_current", group)
                .query(Integer.class)
                .optional();
    }

    Optional<Generation> current(String group) {
        return sql("""
                    SELECT generation, missing_records, dead_letters_until, finished_at IS NOT NULL AS is_finished,
                           extract(epoch FROM clock_timestamp() - started_at) * 1000 AS start_age_ms,
                           extract(epoch FROM clock_timestamp() - measured_at) * 1000 AS ends_age_ms,
                           topic, partition, topic_id, start_offset, next_offset, end_offset,
                           CASE WHEN finished_at IS NULL THEN dead_offsets ELSE '{}' END AS dead_offsets
                    FROM inbox_replay JOIN inbox_progress USING (consumer, generation)
                    WHERE consumer = :group AND is_current\
                    """, group).query((ResultSetExtractor<Optional<Generation>>)
                rows -> rows.next() ? Optional.of(generationOf(rows)) : Optional.empty());
    }

    private static Generation generationOf(ResultSet rows) throws SQLException {
        var number = rows.getInt("generation");
        var missingRecords = rows.getString("missing_records");
        var deadLettersUntil = instantOf(rows, "dead_letters_until");
        var isFinished = rows.getBoolean("is_finished");
        var ages = new Generation.Ages(
                Duration.ofMillis(rows.getLong("start_age_ms")), Duration.ofMillis(rows.getLong("ends_age_ms")));
        var partitions = new HashMap<TopicPartition, Progress>();
        do {
            partitions.put(
                    new TopicPartition(rows.getString("topic"), rows.getInt("partition")),
                    new Progress(
                            rows.getString("topic_id"),
                            rows.getLong("start_offset"),
                            rows.getLong("next_offset"),
                            rows.getLong("end_offset"),
                            Set.of((Long[]) rows.getArray("dead_offsets").getArray())));
        } while (rows.next());
        return new Generation(number, missingRecords, deadLettersUntil, partitions, ages, isFinished);
    }

    /// Makes a new generation the current one. The caller must have the [#lock].
    void begin(String group, int generation, ReplayRequest request, History history) {
        sql("UPDATE inbox_replay SET is_current = NULL WHERE consumer = :group AND is_current", group)
                .update();
        sql("""
                    INSERT INTO inbox_replay (consumer, generation, operator, reason, missing_records, dead_letters_until)
                    VALUES (:group, :generation, :operator, :reason, :missing, :until::timestamptz)\
                    """, group)
                .param("generation", generation)
                .param("operator", request.operator())
                .param("reason", request.reason())
                .param("missing", history.missingRecords())
                .param("until", Objects.toString(history.deadLettersUntil(), null), Types.VARCHAR)
                .update();
        sql("DELETE FROM inbox_progress WHERE consumer = :group", group).update();
        history.partitions()
                .forEach((partition, progress) -> sql("""
                    INSERT INTO inbox_progress
                        (consumer, topic, partition, generation, topic_id, start_offset, next_offset, end_offset, dead_offsets)
                    VALUES (:group, :topic, :partition, :generation, :topicId, :start, :start, :end, :dead)\
                    """, group, generation, partition)
                        .param("topicId", progress.topicId())
                        .param("start", progress.startOffset())
                        .param("end", progress.endOffset())
                        .param(
                                "dead",
                                progress.deadOffsets().stream()
                                        .mapToLong(Long::longValue)
                                        .toArray())
                        .update());
    }

    void advance(String group, int generation, TopicPartition partition, long nextOffset) {
        sql("""
                    UPDATE inbox_progress SET next_offset = greatest(next_offset, :next)
                    WHERE (consumer, generation, topic, partition) = (:group, :generation, :topic, :partition)\
                    """, group, generation, partition).param("next", nextOffset).update();
    }

    void extend(String group, int generation, Map<TopicPartition, Progress> measured) {
        measured.forEach((partition, progress) -> sql("""
                    UPDATE inbox_progress SET end_offset = greatest(end_offset, :end)
                    WHERE (consumer, generation, topic, partition) = (:group, :generation, :topic, :partition)\
                    """, group, generation, partition)
                .param("end", progress.endOffset())
                .update());
        sql("UPDATE inbox_replay SET measured_at = now() WHERE (consumer, generation) = (:group, :generation)", group)
                .param("generation", generation)
                .update();
    }

    /// Returns false if another instance was faster.
    boolean finish(String group, int generation) {
        return sql("""
                            UPDATE inbox_replay SET finished_at = clock_timestamp()
                            WHERE (consumer, generation) = (:group, :generation) AND is_current AND finished_at IS NULL\
                            """, group).param("generation", generation).update() > 0;
    }

    List<ReadModelStatus.Replay> replays(String group) {
        return sql("""
                    SELECT generation, operator, reason, missing_records, started_at, finished_at FROM inbox_replay
                    WHERE consumer = :group AND generation > 0 ORDER BY generation DESC LIMIT :limit\
                    """, group)
                .param("limit", SHOWN_REPLAYS)
                .query((row, _) -> new ReadModelStatus.Replay(
                        row.getInt("generation"),
                        row.getString("operator"),
                        row.getString("reason"),
                        row.getString("missing_records"),
                        row.getTimestamp("started_at").toInstant(),
                        instantOf(row, "finished_at")))
                .list();
    }

    private static @Nullable Instant instantOf(ResultSet row, String column) throws SQLException {
        var time = row.getTimestamp(column);
        return time == null ? null : time.toInstant();
    }

    private JdbcClient.StatementSpec sql(String sql, String group) {
        return jdbc.sql(tables.in(sql)).param("group", group);
    }

    private JdbcClient.StatementSpec sql(String sql, String group, int generation, TopicPartition partition) {
        return sql(sql, group)
                .param("generation", generation)
                .param("topic", partition.topic())
                .param("partition", partition.partition());
    }
}
