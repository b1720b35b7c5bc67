package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.schema.SetupException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Records the messages that a consumer has handled, in the transaction that handles them. A message is identified by
/// its source and id. The first message with a given id is stored under that id, where instances that ignore sources
/// find it. Messages with that id from other sources are stored under a digest of id and source. With tenants, each is
/// preceded by the current one.
///
/// Thread-safety: any thread.
public final class Inbox {
    /// The inbox schema. Its scripts ship with the listeners.
    public static final Schema SCHEMA = new Schema(
            "inbox",
            "inbox_message",
            List.of(
                    "io/highwater/outbox/schema/1-inbox.sql",
                    "io/highwater/outbox/schema/2-inbox-sources.sql",
                    "io/highwater/outbox/schema/3-inbox-positions.sql",
                    "io/highwater/outbox/schema/4-inbox-replays.sql"),
            List.of(
                    new Schema.Mark(
                            1,
                            "inbox_message",
                            "consumer",
                            "message_id",
                            "a unique key (consumer, message_id) or inbox_message_received_at"),
                    new Schema.Mark(2, "inbox_message", "source"),
                    new Schema.Mark(3, "inbox_position", "next_offset"),
                    new Schema.Mark(4, "inbox_progress", "dead_offsets")));

    private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

    private static final int MAX_CONSUMER_CHARS = 64;
    private static final int MAX_ID_CHARS = 128;
    private static final int MAX_SOURCE_CHARS = 256;

    /// Inserts in sorted order, so that two transactions with the same messages cannot deadlock. `OFFSET 0` keeps
    /// the planner from turning the subquery into a join, which may read all of the consumer's rows.
    private static final String INSERT = """
        INSERT INTO inbox_message (consumer, message_id, source)
        SELECT :consumer, place, source FROM unnest(:places, :otherPlaces, :sources) AS new (place, other_place, source)
        WHERE NOT EXISTS (
            SELECT FROM inbox_message known WHERE consumer = :consumer AND message_id = other_place
                AND (known.source IS NULL OR known.source = new.source) OFFSET 0)
        ORDER BY place ON CONFLICT DO NOTHING RETURNING source, message_id\
        """;

    /// The same for one message. PostgreSQL plans a statement with short arrays anew each time, at twice its cost.
    private static final String INSERT_ONE = INSERT.replace(
            "unnest(:places, :otherPlaces, :sources)",
            "(VALUES ((:places::text[])[1], (:otherPlaces::text[])[1], (:sources::text[])[1]))");

    /// Deletes old rows, and notes with their groups' positions up to which time rows may be missing: up to the oldest
    /// that stays, and at least an hour beyond the deleted ones, by which Kafka lets a record's timestamp be ahead.
    /// A row that is newer than its group's saved positions stays, because nothing else would stand for it.
    private static final String DELETE = """
        WITH positions AS MATERIALIZED (
            SELECT consumer AS name, max(reached_at) AS saved_at, CASE WHEN length(consumer) <= :maxChars THEN consumer
                ELSE encode(sha256(convert_to(consumer, 'UTF8')), 'hex') END AS consumer
            FROM inbox_position GROUP BY 1),
        deleted AS (
            DELETE FROM inbox_message WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM inbox_message expired WHERE received_at < :before AND received_at <= ALL (
                    SELECT saved_at FROM positions WHERE positions.consumer = expired.consumer)
                ORDER BY received_at LIMIT :limit FOR UPDATE SKIP LOCKED))
            RETURNING consumer),
        horizons AS MATERIALIZED (
            SELECT name, least(now(), greatest(:before + interval '1 hour', coalesce(
                (SELECT min(received_at) FROM inbox_message kept
                 WHERE kept.consumer = positions.consumer AND received_at >= :before), now()))) AS horizon
            FROM positions WHERE consumer IN (SELECT consumer FROM deleted)),
        noted AS (
            UPDATE inbox_position SET forgotten_before = greatest(forgotten_before, horizon) FROM horizons
            WHERE consumer = name AND (consumer, topic, partition) IN (
                SELECT consumer, topic, partition FROM inbox_position WHERE consumer IN (SELECT name FROM horizons)
                ORDER BY 1, 2, 3 FOR UPDATE))
        SELECT count(*) FROM deleted\
        """;

    private final JdbcClient jdbc;
    private final Tables tables;
    private final Catalog catalog;
    private final AtomicReference<SourceColumn> sourceColumn = new AtomicReference<>(SourceColumn.UNKNOWN);

    public Inbox(JdbcClient jdbc, Tables tables) {
        this.jdbc = jdbc;
        this.tables = tables;
        this.catalog = new Catalog(jdbc, tables);
    }

    /// The source and id that identify a message in CloudEvents.
    public record Identity(String source, String id) {
        public static Identity of(Envelope message) {
            return new Identity(message.source(), message.id());
        }

        private String storedSource() {
            return fit(source, MAX_SOURCE_CHARS);
        }

        private String digest() {
            return sha256(id + '\0' + source);
        }
    }

    /// @param source null for a row that stands for its id from every source
    private record Row(@Nullable String source, String place) {}

    private String byId(Identity message) {
        return placeOf(message.id());
    }

    private String byDigest(Identity message) {
        return placeOf(message.digest());
    }

    private String placeOf(String id) {
        return tables.tenant().hasTenants() ? fit(tables.tenant().qualify(id), MAX_ID_CHARS) : id;
    }

    /// Records that `consumer` handles this message.
    ///
    /// A concurrent transaction with the same message blocks here until the first ends, so only one handles it.
    ///
    /// @return true the first time; false if the message was already handled and must be skipped
    public boolean accept(String consumer, Envelope message) {
        return !acceptAll(consumer, List.of(Identity.of(message))).isEmpty();
    }

    /// Records several messages at once, like [#accept(String, Envelope)].
    ///
    /// @return a mutable set of the messages that were not handled before
    public Set<Identity> acceptAll(String consumer, List<Identity> messages) {
        return insertAll(consumer, messages, 0);
    }

    /// The messages that a read model's current generation has not handled yet. Both sets are mutable.
    ///
    /// @param unknown those that the inbox did not have
    /// @param replayed those that an earlier generation has handled
    public record Accepted(Set<Identity> unknown, Set<Identity> replayed) {}

    /// Records messages like [#acceptAll(String, List)], for a consumer that may have been replayed. The rows of
    /// earlier generations stay, so that a replay takes no time to begin, and knows what was handled before.
    ///
    /// @param generation the number of the consumer's replays
    public Accepted acceptAll(String consumer, List<Identity> messages, int generation) {
        var replayed = new HashSet<>(takeOver(consumer, messages, this::byId, generation));
        var rest = without(messages, replayed);
        var unknown = insertAll(consumer, rest, generation);
        replayed.addAll(takeOver(consumer, without(rest, unknown), this::byDigest, generation));
        return new Accepted(unknown, replayed);
    }

    private Set<Identity> insertAll(String consumer, List<Identity> messages, int generation) {
        if (!messages.isEmpty() && !storesSources()) {
            var ids = accept(consumer, messages.stream().map(Identity::id).toList());
            var accepted = messages.stream()
                    .filter(message -> ids.contains(message.id()))
                    .toList();
            takeOver(consumer, accepted, this::byId, generation);
            return new HashSet<>(accepted);
        }
        var accepted = new HashSet<>(insert(consumer, messages, this::byId, this::byDigest, generation));
        accepted.addAll(insert(consumer, without(messages, accepted), this::byDigest, this::byId, generation));
        return accepted;
    }

    private static List<Identity> without(List<Identity> messages, Set<Identity> excluded) {
        return messages.stream().filter(message -> !excluded.contains(message)).toList();
    }

    /// Records messages like [#acceptAll(String, List)], for ids that are unique across all sources.
    public Set<String> accept(String consumer, Collection<String> messageIds) {
        if (messageIds.isEmpty()) {
            return new HashSet<>();
        }
        var inserted = jdbc.sql(tables.in("""
            INSERT INTO inbox_message (consumer, message_id)
            SELECT :consumer, id FROM unnest(:ids) AS id ORDER BY id
            ON CONFLICT DO NOTHING RETURNING message_id\
            """))
                .param("consumer", fit(consumer, MAX_CONSUMER_CHARS))
                .param("ids", messageIds.stream().map(this::placeOf).toArray(String[]::new))
                .query(String.class)
                .set();
        return messageIds.stream()
                .filter(id -> inserted.contains(placeOf(id)))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// Whether `consumer` has handled this message, or one with its id from another source.
    public boolean mayKnow(String consumer, Identity message) {
        return jdbc.sql(tables.in(
                        "SELECT EXISTS (SELECT FROM inbox_message WHERE consumer = ? AND message_id IN (?, ?))"))
                .params(fit(consumer, MAX_CONSUMER_CHARS), byId(message), byDigest(message))
                .query(Boolean.class)
                .single();
    }

    /// Whether the inbox has any message of `consumer`.
    public boolean knows(String consumer) {
        return jdbc.sql(tables.in("SELECT EXISTS (SELECT FROM inbox_message WHERE consumer = ?)"))
                .param(fit(consumer, MAX_CONSUMER_CHARS))
                .query(Boolean.class)
                .single();
    }

    /// Restarts the retention of those of these messages that `consumer` has handled.
    public void renew(String consumer, List<Identity> messages) {
        jdbc.sql(tables.in("""
                        UPDATE inbox_message SET received_at = now()
                        WHERE consumer = :consumer AND message_id = ANY (:ids)\
                        """))
                .param("consumer", fit(consumer, MAX_CONSUMER_CHARS))
                .param(
                        "ids",
                        messages.stream()
                                .flatMap(message -> Stream.of(byId(message), byDigest(message)))
                                .toArray(String[]::new))
                .update();
    }

    /// Returns a task that deletes the inbox rows older than `keep`.
    public Expiry expiry(Duration keep, Clock clock) {
        return new Expiry("inbox entries", keep, clock, this::deleteBefore);
    }

    private int deleteBefore(Instant before, int limit) {
        if (catalog.versionOf(SCHEMA) < SCHEMA.scripts().size()) {
            throw new SetupException("The inbox deletes nothing until you apply %s."
                    .formatted(SCHEMA.scripts().getLast()));
        }
        return jdbc.sql(tables.in(DELETE))
                .param("maxChars", MAX_CONSUMER_CHARS)
                .param("before", before.atOffset(ZoneOffset.UTC))
                .param("limit", limit)
                .query(Integer.class)
                .single();
    }

    private enum SourceColumn {
        UNKNOWN,
        OF_THE_LIBRARY,
        /// The application's own column, whose values would make a duplicate seem to have another source.
        OF_THE_APPLICATION
    }

    private boolean storesSources() {
        if (sourceColumn.get() == SourceColumn.UNKNOWN) {
            catalog.requireOwn(SCHEMA); // With the mode none, the start has not checked the table.
            if (catalog.hasPlainColumn(SCHEMA.table(), "source", "character varying(256)")) {
                sourceColumn.set(SourceColumn.OF_THE_LIBRARY);
            } else if (sourceColumn.compareAndSet(SourceColumn.UNKNOWN, SourceColumn.OF_THE_APPLICATION)) {
                LOG.warn(
                        "The column source of {} is not the one of {}, so only ids tell messages apart. If two"
                                + " producers may use one id, rename it and apply the script; or, if it was"
                                + " made for Highwater, make it a plain varchar(256). Then start again.",
                        tables.nameOf(SCHEMA.table()),
                        SCHEMA.scripts().get(1));
            }
        }
        return sourceColumn.get() == SourceColumn.OF_THE_LIBRARY;
    }

    /// Inserts and returns the messages whose id `place` is unused and that are not stored under `otherPlace`.
    private List<Identity> insert(
            String consumer,
            List<Identity> messages,
            Function<Identity, String> place,
            Function<Identity, String> otherPlace,
            int generation) {
        if (messages.isEmpty()) {
            return List.of();
        }
        var insert = messages.size() == 1 ? INSERT_ONE : INSERT;
        var rows = tables.sql(jdbc, generation == 0 ? insert : withGeneration(insert))
                .param("generation", generation)
                .param("consumer", fit(consumer, MAX_CONSUMER_CHARS))
                .param("places", messages.stream().map(place).toArray(String[]::new))
                .param("otherPlaces", messages.stream().map(otherPlace).toArray(String[]::new))
                .param("sources", messages.stream().map(Identity::storedSource).toArray(String[]::new))
                .query((row, number) -> new Row(row.getString(1), row.getString(2)))
                .set();
        return messages.stream()
                .filter(message -> rows.contains(new Row(message.storedSource(), place.apply(message))))
                .toList();
    }

    /// Only a replayed read model names this column, so that no other listener needs it.
    private static String withGeneration(String insert) {
        return insert.replace("message_id, source)", "message_id, source, replay_generation)")
                .replace("place, source FROM", "place, source, :generation FROM");
    }

    /// Moves the rows under `place` from earlier generations to this one, and returns their messages.
    private List<Identity> takeOver(
            String consumer, List<Identity> messages, Function<Identity, String> place, int generation) {
        if (generation == 0 || messages.isEmpty()) {
            return List.of();
        }
        var source = storesSources() ? "source" : "NULL::text";
        var rows = jdbc.sql(tables.in("""
                    UPDATE inbox_message SET replay_generation = :generation, received_at = now()
                    WHERE consumer = :consumer AND message_id = ANY (:places)
                      AND replay_generation IS DISTINCT FROM :generation
                      AND (%1$s IS NULL OR (message_id, %1$s) IN (SELECT * FROM unnest(:places, :sources)))
                    RETURNING %1$s, message_id\
                    """.formatted(source)))
                .param("generation", generation)
                .param("consumer", fit(consumer, MAX_CONSUMER_CHARS))
                .param("places", messages.stream().map(place).toArray(String[]::new))
                .param("sources", messages.stream().map(Identity::storedSource).toArray(String[]::new))
                .query((row, number) -> new Row(row.getString(1), row.getString(2)))
                .set();
        return messages.stream()
                .filter(message -> rows.contains(new Row(message.storedSource(), place.apply(message)))
                        || rows.contains(new Row(null, place.apply(message))))
                .toList();
    }

    /// Replaces a name that Kafka allows but the column cannot hold with its 64-character digest.
    private static String fit(String name, int maxChars) {
        return name.codePointCount(0, name.length()) <= maxChars && name.indexOf('\0') < 0 ? name : sha256(name);
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
