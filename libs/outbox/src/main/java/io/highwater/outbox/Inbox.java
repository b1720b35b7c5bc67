package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Tables;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Records the messages that a consumer has handled, in the transaction that handles them. A message is identified by
/// its source and id. The first message with a given id is stored under that id, where instances that ignore sources
/// find it. Messages with that id from other sources are stored under a digest of id and source.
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
                    "io/highwater/outbox/schema/3-inbox-positions.sql"),
            List.of(
                    new Schema.Mark(
                            1,
                            "inbox_message",
                            "consumer",
                            "message_id",
                            "a unique key (consumer, message_id) or inbox_message_received_at"),
                    new Schema.Mark(2, "inbox_message", "source"),
                    new Schema.Mark(3, "inbox_position", "next_offset")));

    private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

    private static final int MAX_CONSUMER_CHARS = 64;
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
        if (!messages.isEmpty() && !storesSources()) {
            var ids = accept(consumer, messages.stream().map(Identity::id).toList());
            return messages.stream()
                    .filter(message -> ids.contains(message.id()))
                    .collect(Collectors.toCollection(HashSet::new));
        }
        var accepted = new HashSet<>(insert(consumer, messages, Identity::id, Identity::digest));
        var others =
                messages.stream().filter(message -> !accepted.contains(message)).toList();
        accepted.addAll(insert(consumer, others, Identity::digest, Identity::id));
        return accepted;
    }

    /// Records messages like [#acceptAll], for ids that are unique across all sources.
    public Set<String> accept(String consumer, Collection<String> messageIds) {
        if (messageIds.isEmpty()) {
            return new HashSet<>();
        }
        return new HashSet<>(jdbc.sql(tables.in("""
            INSERT INTO inbox_message (consumer, message_id)
            SELECT :consumer, id FROM unnest(:ids) AS id ORDER BY id
            ON CONFLICT DO NOTHING RETURNING message_id\
            """))
                .param("consumer", fit(consumer, MAX_CONSUMER_CHARS))
                .param("ids", messageIds.toArray(String[]::new))
                .query(String.class)
                .list());
    }

    /// Whether `consumer` has handled this message, or one with its id from another source.
    public boolean mayKnow(String consumer, Identity message) {
        return jdbc.sql(tables.in(
                        "SELECT EXISTS (SELECT FROM inbox_message WHERE consumer = ? AND message_id IN (?, ?))"))
                .params(fit(consumer, MAX_CONSUMER_CHARS), message.id(), message.digest())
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
                                .flatMap(message -> Stream.of(message.id(), message.digest()))
                                .toArray(String[]::new))
                .update();
    }

    /// Returns a task that deletes the inbox rows older than `keep`.
    public Expiry expiry(Duration keep, Clock clock) {
        return new Expiry("inbox entries", keep, clock, this::deleteBefore);
    }

    private int deleteBefore(Instant before, int limit) {
        catalog.requireOwn(SCHEMA);
        return jdbc.sql(tables.in("""
            DELETE FROM inbox_message WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM inbox_message WHERE received_at < :before
                ORDER BY received_at LIMIT :limit FOR UPDATE SKIP LOCKED))\
            """))
                .param("before", before.atOffset(ZoneOffset.UTC))
                .param("limit", limit)
                .update();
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
            Function<Identity, String> otherPlace) {
        if (messages.isEmpty()) {
            return List.of();
        }
        var rows = jdbc.sql(tables.in(INSERT))
                .param("consumer", fit(consumer, MAX_CONSUMER_CHARS))
                .param("places", messages.stream().map(place).toArray(String[]::new))
                .param("otherPlaces", messages.stream().map(otherPlace).toArray(String[]::new))
                .param("sources", messages.stream().map(Identity::storedSource).toArray(String[]::new))
                .query((row, number) -> new Identity(row.getString(1), row.getString(2)))
                .set();
        return messages.stream()
                .filter(message -> rows.contains(new Identity(message.storedSource(), place.apply(message))))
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
