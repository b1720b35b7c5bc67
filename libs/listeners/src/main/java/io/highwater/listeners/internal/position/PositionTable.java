package io.highwater.listeners.internal.position;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

/// Reads and writes the table `inbox_position`, which holds a copy of the groups' offsets, and
/// what remains of their expired inbox rows. Each tenant's database has a copy, beside its inbox.
///
/// Thread-safety: any thread.
public final class PositionTable {
    private final JdbcClient jdbc;
    private final TransactionOperations transactions;
    private final Tables tables;
    private final Tenancy tenancy;

    public PositionTable(DataSource database, Tables tables, Tenancy tenancy) {
        this.tenancy = tenancy;
        this.jdbc = JdbcClient.create(database);
        // The application's connection pool may have auto-commit disabled.
        this.transactions = new RepeatedTransactions(new TransactionTemplate(new JdbcTransactionManager(database)));
        this.tables = tables;
    }

    /// @param offset the next offset to read
    /// @param passedOffset the highest such offset so far, which stays when the group is moved back
    record Position(GroupPartition place, long offset, long passedOffset, Instant reachedAt) {}

    /// Returns the current tenant's database.
    TenantDatabase database() {
        return tenancy.awaitDatabase();
    }

    /// Returns the copies of the databases that are up.
    List<Position> find(GroupPartition place) {
        var copies = new ArrayList<Position>();
        tenancy.inEachDatabase(() -> findHere(place).ifPresent(copies::add));
        return copies;
    }

    private Optional<Position> findHere(GroupPartition place) {
        return jdbc.sql(
                        tables.in(
                                "SELECT next_offset, passed_offset, reached_at FROM inbox_position WHERE (consumer, topic, partition) = (?, ?, ?)"))
                .params(
                        place.group(),
                        place.partition().topic(),
                        place.partition().partition())
                .query((row, number) -> new Position(
                        place,
                        row.getLong(1),
                        row.getLong(2),
                        row.getTimestamp(3).toInstant()))
                .optional();
    }

    /// The offsets that a group has finished in one partition, or has jumped over since it began.
    ///
    /// @param firstOffset 0 unless the group has begun behind records that the log had
    record Passed(long firstOffset, long nextOffset) {
        static final Passed NONE = new Passed(0, 0);

        boolean contains(long offset) {
            return offset >= firstOffset && offset < nextOffset;
        }
    }

    /// Returns what the group has passed in each partition of a topic.
    Map<Integer, Passed> passed(String group, String topic) {
        var offsets = new HashMap<Integer, Passed>();
        jdbc.sql(tables.in("""
                    SELECT partition, first_offset, greatest(passed_offset, next_offset) FROM inbox_position
                    WHERE (consumer, topic) = (?, ?)\
                    """)).params(group, topic).query(row -> {
            offsets.put(row.getInt(1), new Passed(row.getLong(2), row.getLong(3)));
        });
        return offsets;
    }

    /// Stores the offset below which a new group has read nothing. The row's time lets any position replace it.
    void setFirstOffset(GroupPartition place, long offset) {
        var upsert = jdbc.sql(tables.in("""
                    INSERT INTO inbox_position (consumer, topic, partition, next_offset, reached_at, first_offset)
                    VALUES (?, ?, ?, ?, 'epoch', ?)
                    ON CONFLICT (consumer, topic, partition) DO UPDATE SET first_offset = excluded.first_offset\
                    """))
                .params(
                        place.group(),
                        place.partition().topic(),
                        place.partition().partition(),
                        offset,
                        offset);
        tenancy.inEachDatabase(() -> transactions.executeWithoutResult(transaction -> upsert.update()));
    }

    /// Stores that the group has gone back to a position below its first offset.
    void beginBackfill(Position position) {
        var place = position.place();
        var update = jdbc.sql(tables.in("""
                    UPDATE inbox_position
                    SET backfill_offset = least(backfill_offset, :offset), next_offset = :offset, reached_at = :at,
                        passed_offset = greatest(passed_offset, next_offset)
                    WHERE (consumer, topic, partition) = (:group, :topic, :partition)\
                    """))
                .param("offset", position.offset())
                .param("at", position.reachedAt().atOffset(ZoneOffset.UTC))
                .param("group", place.group())
                .param("topic", place.partition().topic())
                .param("partition", place.partition().partition());
        transactions.executeWithoutResult(transaction -> update.update());
    }

    /// The records of a partition that the group has finished, and whose inbox rows may have expired. The time spares
    /// newer records that had no effect, such as dead letters, and those that replace a truncated end of the log.
    record Horizon(Passed passed, Instant forgottenBefore) {
        boolean covers(ConsumerRecord<?, ?> record) {
            return passed.contains(record.offset()) && record.timestamp() <= forgottenBefore.toEpochMilli();
        }
    }

    /// @param topicIds the present topic id of each partition. The horizon of an earlier topic is left out
    Map<TopicPartition, Horizon> horizons(String group, Map<TopicPartition, String> topicIds) {
        var horizons = new HashMap<TopicPartition, Horizon>();
        jdbc.sql(tables.in("""
                    SELECT topic, partition, first_offset, greatest(passed_offset, next_offset), forgotten_before
                    FROM inbox_position
                    WHERE consumer = ? AND forgotten_before IS NOT NULL AND (topic_id IS NULL OR topic_id = ANY (?))\
                    """))
                .params(group, topicIds.values().toArray(String[]::new))
                .query(row -> {
                    horizons.put(
                            new TopicPartition(row.getString(1), row.getInt(2)),
                            new Horizon(
                                    new Passed(row.getLong(3), row.getLong(4)),
                                    row.getTimestamp(5).toInstant()));
                });
        return horizons;
    }

    /// Whether the inbox has deleted any row of the group.
    public boolean hasForgotten(String group) {
        return jdbc.sql(
                        tables.in(
                                "SELECT EXISTS (SELECT FROM inbox_position WHERE consumer = ? AND forgotten_before IS NOT NULL)"))
                .param(group)
                .query(Boolean.class)
                .single();
    }

    /// Stores positions. The latest timestamp wins, as a partition's former owner may save after the new one. Also
    /// deletes other groups' rows that are a year old, as some applications generate a group id at each
    /// start, unless they stand for expired inbox rows.
    ///
    /// @param topicIdOf returns null if the id is unknown, which keeps the stored one
    /// @return false if a tenant's database is down, and lacks them
    boolean save(List<Position> positions, Function<GroupPartition, @Nullable String> topicIdOf) {
        var places = positions.stream().map(Position::place).toList();
        var upsert = jdbc.sql(tables.in("""
                    WITH retired AS (
                        DELETE FROM inbox_position
                        WHERE consumer <> ALL (:groups) AND forgotten_before IS NULL
                          AND reached_at > 'epoch' AND reached_at < now() - interval '1 year')
                    INSERT INTO inbox_position AS stored (consumer, topic, partition, next_offset, reached_at, passed_offset, topic_id)
                    SELECT * FROM unnest(:groups, :topics, :partitions, :offsets, :times::timestamptz[], :passed, :ids)
                    ORDER BY 1, 2, 3
                    ON CONFLICT (consumer, topic, partition) DO UPDATE
                    SET next_offset = excluded.next_offset, reached_at = excluded.reached_at,
                        topic_id = coalesce(excluded.topic_id, stored.topic_id),
                        first_offset = CASE WHEN excluded.topic_id <> stored.topic_id THEN 0
                            WHEN excluded.next_offset < stored.first_offset THEN stored.first_offset
                            ELSE least(stored.first_offset, stored.backfill_offset) END,
                        passed_offset = CASE WHEN excluded.topic_id <> stored.topic_id THEN excluded.next_offset
                            ELSE greatest(excluded.passed_offset, stored.passed_offset, stored.next_offset) END,
                        forgotten_before = CASE WHEN excluded.topic_id <> stored.topic_id THEN NULL
                            ELSE stored.forgotten_before END
                    WHERE stored.reached_at <= excluded.reached_at\
                    """))
                .param("groups", places.stream().map(GroupPartition::group).toArray(String[]::new))
                .param(
                        "topics",
                        places.stream().map(it -> it.partition().topic()).toArray(String[]::new))
                .param(
                        "partitions",
                        places.stream()
                                .mapToInt(it -> it.partition().partition())
                                .toArray())
                .param("offsets", positions.stream().mapToLong(Position::offset).toArray())
                .param(
                        "times",
                        positions.stream().map(it -> it.reachedAt().toString()).toArray(String[]::new))
                .param(
                        "passed",
                        positions.stream().mapToLong(Position::passedOffset).toArray())
                .param("ids", places.stream().map(topicIdOf).toArray(String[]::new));
        return tenancy.inEachDatabase(() -> transactions.executeWithoutResult(transaction -> upsert.update()));
    }
}
