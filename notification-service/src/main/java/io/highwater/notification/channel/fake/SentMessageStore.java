package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.AddressMasker;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.outbox.AfterCommit;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores the messages that the fake provider has "sent".
///
/// Thread-safety: any thread.
public final class SentMessageStore {
    /// Skips deliveries that were erased during the call. The row lock makes a later erasure see the new message.
    private static final String INSERT = """
        INSERT INTO stand_in_message (channel, delivery_id, address, subject, body, sent_at, copies)
        SELECT channel, id::uuid, address, subject, body, min(at::timestamptz), count(*)
        FROM unnest(:channels, :ids, :addresses, :subjects, :bodies, :times)
            AS m (channel, id, address, subject, body, at)
        WHERE EXISTS (SELECT 1 FROM delivery d WHERE d.id = m.id::uuid FOR KEY SHARE)
        GROUP BY channel, id, address, subject, body
        ON CONFLICT (channel, delivery_id) DO UPDATE SET copies = stand_in_message.copies + excluded.copies,
            address = excluded.address, subject = excluded.subject, body = excluded.body
        """;

    private final JdbcClient jdbc;
    private final Clock clock;
    private final Queue<Note> unstored = new ConcurrentLinkedQueue<>();

    public SentMessageStore(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Records a message under its idempotency key. The first attempt of a push or e-mail has no earlier copy and
    /// is never looked up, so it is buffered until its outcome is stored. Other messages are stored at once.
    ///
    /// @return false if the message had been sent before, and only its copy count was incremented
    boolean note(Channel channel, OutboundMessage message) {
        var note = new Note(channel, message, clock.instant());
        if (message.attempt() == 1 && channel.resentInDoubt()) {
            unstored.add(note);
            return true;
        }
        return statement(INSERT + "RETURNING copies", List.of(note))
                        .query(Integer.class)
                        .optional()
                        .orElse(1)
                == 1;
    }

    /// Stores the buffered messages; see [ProviderRecords#store].
    void store() {
        var notes = List.copyOf(unstored);
        if (!notes.isEmpty()) {
            statement(INSERT, notes).update();
            AfterCommit.run(() -> notes.forEach(unstored::remove));
        }
    }

    private record Note(Channel channel, OutboundMessage message, Instant at) {
        String maskedAddress() {
            return AddressMasker.address(channel, message.address());
        }
    }

    private JdbcClient.StatementSpec statement(String sql, List<Note> notes) {
        return jdbc.sql(sql)
                .param("channels", column(notes, note -> note.channel().name()))
                .param("ids", column(notes, note -> note.message().deliveryId().toString()))
                .param("addresses", column(notes, Note::maskedAddress))
                .param("subjects", column(notes, note -> note.message().subject()))
                .param("bodies", column(notes, note -> note.message().body()))
                .param("times", column(notes, note -> note.at().toString()));
    }

    private static String[] column(List<Note> notes, Function<Note, String> value) {
        return notes.stream().map(value).toArray(String[]::new);
    }

    boolean has(Channel channel, UUID deliveryId) {
        return jdbc.sql("SELECT count(*) FROM stand_in_message WHERE channel = :channel AND delivery_id = :deliveryId")
                        .param("channel", channel.name())
                        .param("deliveryId", deliveryId)
                        .query(Integer.class)
                        .single()
                > 0;
    }

    /// Returns the channel's messages, newest first.
    List<SentMessage> latest(Channel channel, int limit) {
        return jdbc.sql("""
            SELECT delivery_id, address, subject, body, sent_at, copies FROM stand_in_message
            WHERE channel = :channel ORDER BY sent_at DESC LIMIT :limit\
            """)
                .param("channel", channel.name())
                .param("limit", limit)
                .query((row, _) -> new SentMessage(
                        row.getObject("delivery_id", UUID.class),
                        row.getString("address"),
                        row.getString("subject"),
                        row.getString("body"),
                        row.getObject("sent_at", OffsetDateTime.class).toInstant(),
                        row.getInt("copies")))
                .list();
    }

    /// Deletes up to `limit` of the oldest messages sent before the given time, and returns their count.
    public int deleteBefore(Instant before, int limit) {
        var deleted = 0;
        for (var channel : Channel.values()) {
            deleted += deleteBefore(before, channel, limit - deleted);
        }
        return deleted;
    }

    private int deleteBefore(Instant before, Channel channel, int limit) {
        return jdbc.sql("""
            DELETE FROM stand_in_message WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM stand_in_message
                WHERE channel = :channel AND sent_at < :before ORDER BY sent_at LIMIT :limit FOR UPDATE SKIP LOCKED))\
            """)
                .param("channel", channel.name())
                .param("before", before.atOffset(ZoneOffset.UTC))
                .param("limit", limit)
                .update();
    }

    /// @param address the masked address
    /// @param copies how often the message was submitted; a provider that honours idempotency keys delivers it once
    record SentMessage(UUID deliveryId, String address, String subject, String body, Instant sentAt, int copies) {}
}
