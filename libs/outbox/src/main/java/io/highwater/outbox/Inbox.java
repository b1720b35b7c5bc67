package io.highwater.outbox;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Remembers the messages a consumer has handled, in the transaction that handles them.
public final class Inbox {
    private final JdbcClient jdbc;

    public Inbox(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Notes that `consumer` handles this message.
    ///
    /// A second transaction with the same message waits here until the first has ended, so two can never both act.
    ///
    /// @return true the first time; false when it was handled before and there is nothing left to do
    public boolean accept(String consumer, Envelope message) {
        return jdbc.sql("""
            INSERT INTO inbox_message (consumer, message_id) VALUES (:consumer, :id)
            ON CONFLICT DO NOTHING\
            """)
                        .param("consumer", consumer)
                        .param("id", message.id())
                        .update()
                == 1;
    }

    /// As [#accept(String, Envelope)], for many at once.
    ///
    /// @return the ids that were not handled before, to be changed by the caller at will
    public Set<String> accept(String consumer, Collection<String> messageIds) {
        if (messageIds.isEmpty()) {
            return new HashSet<>();
        }
        // In order, so that two transactions with the same messages never wait for each other.
        return new HashSet<>(jdbc.sql("""
            INSERT INTO inbox_message (consumer, message_id)
            SELECT :consumer, id FROM unnest(:ids) AS id ORDER BY id
            ON CONFLICT DO NOTHING RETURNING message_id\
            """)
                .param("consumer", consumer)
                .param("ids", messageIds.toArray(String[]::new))
                .query(String.class)
                .list());
    }

    /// Forgets messages that were handled more than `keep` ago.
    public Expiry expiry(Duration keep, Clock clock) {
        return new Expiry(
                "inbox entries",
                keep,
                clock,
                (before, limit) -> jdbc.sql("""
                    DELETE FROM inbox_message WHERE ctid = ANY (ARRAY(
                        SELECT ctid FROM inbox_message WHERE received_at < :before
                        ORDER BY received_at LIMIT :limit FOR UPDATE SKIP LOCKED))\
                    """)
                        .param("before", before.atOffset(ZoneOffset.UTC))
                        .param("limit", limit)
                        .update());
    }
}
