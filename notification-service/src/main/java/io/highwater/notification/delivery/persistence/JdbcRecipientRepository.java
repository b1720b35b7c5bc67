package io.highwater.notification.delivery.persistence;

import io.highwater.notification.delivery.RecipientRepository;
import java.time.Instant;
import java.time.ZoneOffset;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the recipient with one JDBC query per event. A JPA native query would take twice as long.
@Repository
class JdbcRecipientRepository implements RecipientRepository {
    private final JdbcClient jdbc;

    JdbcRecipientRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Recipient lock(String userId, String eventId, Instant happenedAt) {
        return jdbc.sql("""
            SELECT coalesce(version, 0) AS version, (erased_at >= ?) IS TRUE AS erased_since,
                EXISTS (SELECT 1 FROM delivery WHERE event_id = ?) AS already_notified
            FROM lock_preference(?)\
            """)
                .params(happenedAt.atOffset(ZoneOffset.UTC), eventId, userId)
                .query((row, _) -> new Recipient(
                        row.getLong("version"), row.getBoolean("erased_since"), row.getBoolean("already_notified")))
                .single();
    }
}
