package io.highwater.outbox.web.internal.idempotency;

import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.web.IdempotencyKey;
import io.highwater.outbox.web.RefusedRequestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Stores the result of a request with its key, in the transaction that executes the request.
///
/// Thread-safety: any thread.
public record IdempotencyKeyStore(JdbcClient jdbc, Tables tables, TransactionOperations transactions, JsonMapper json) {
    public static final Schema SCHEMA = new Schema(
            "idempotency keys",
            "idempotency_key",
            List.of("io/highwater/outbox/schema/1-idempotency-keys.sql"),
            List.of(new Schema.Mark(
                    1,
                    "idempotency_key",
                    "target",
                    "fingerprint",
                    "response",
                    "created_at",
                    "a unique key (key, user_id)")));

    /// The lock keeps a second request from waiting for the row of the first. It ends with its transaction, so a
    /// crash leaves no key behind that seems to be running.
    private static final String CLAIM = """
        INSERT INTO idempotency_key (key, user_id, target, fingerprint) SELECT :key, :owner, :target, :fingerprint
        WHERE pg_try_advisory_xact_lock(hashtextextended(concat_ws(E'\\n', 'idempotency_key', :key, :owner), 0))
        ON CONFLICT DO NOTHING\
        """;

    private record Stored(String target, String fingerprint, String response) {}

    <T> T once(RequestKey key, Object request, Class<T> resultType, Supplier<T> action) {
        return transactions.execute(_ -> {
            if (key.key().isEmpty()) {
                return action.get();
            }
            var fingerprint = fingerprintOf(request);
            var claims = sql(key, CLAIM)
                    .param("target", key.target())
                    .param("fingerprint", fingerprint)
                    .update();
            if (claims == 0) {
                return json.readValue(responseTo(key, fingerprint), resultType);
            }
            var result = action.get();
            sql(key, "UPDATE idempotency_key SET response = :response WHERE key = :key AND user_id = :owner")
                    .param("response", write(result, resultType))
                    .update();
            return result;
        });
    }

    boolean contains(RequestKey key) {
        return find(key).isPresent();
    }

    /// Deletes a portion for an [Expiry].
    public int deleteBefore(Instant before, int limit) {
        return jdbc.sql(tables.in("""
            DELETE FROM idempotency_key WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM idempotency_key WHERE created_at < :before
                ORDER BY created_at LIMIT :limit FOR UPDATE SKIP LOCKED))\
            """))
                .param("before", before.atOffset(ZoneOffset.UTC))
                .param("limit", limit)
                .update();
    }

    /// Erases the responses that were given to one of the keys as a user, or have it as a value. Their rows stay, so
    /// that a repeated request is not executed again.
    public int erase(Set<String> keys) {
        return transactions.execute(_ -> jdbc.sql(tables.in("""
            UPDATE idempotency_key SET target = '', fingerprint = '', response = ''
            WHERE response <> '' AND starts_with(user_id, :prefix)
              AND (user_id = ANY (:owners) OR EXISTS (
                SELECT FROM unnest(:strings) AS s WHERE strpos(replace(response, s || ':', ''), s) > 0))\
            """))
                .param("prefix", tables.tenant().qualify(""))
                .param("owners", keys.stream().map(tables.tenant()::qualify).toArray(String[]::new))
                .param("strings", keys.stream().map(json::writeValueAsString).toArray(String[]::new))
                .update());
    }

    private String responseTo(RequestKey key, String fingerprint) {
        var stored = find(key)
                .orElseThrow(() -> new RefusedRequestException(
                        HttpStatus.CONFLICT,
                        IdempotencyKey.HEADER,
                        "belongs to a request that is still running; try again soon"));
        if (stored.response().isEmpty()) {
            throw new RefusedRequestException(
                    HttpStatus.GONE, IdempotencyKey.HEADER, "belongs to a request whose response is erased");
        }
        if (!stored.target().equals(key.target()) || !stored.fingerprint().equals(fingerprint)) {
            throw new RefusedRequestException(
                    HttpStatus.UNPROCESSABLE_CONTENT, IdempotencyKey.HEADER, "was used for another request");
        }
        return stored.response();
    }

    private Optional<Stored> find(RequestKey key) {
        return sql(key, """
            SELECT target, fingerprint, response FROM idempotency_key
            WHERE key = :key AND user_id = :owner AND response IS NOT NULL\
            """).query(Stored.class).optional();
    }

    /// Fails the first request if its repetition would get another result, while that can still be rolled back.
    private <T> String write(T result, Class<T> type) {
        var written = json.writeValueAsString(result);
        var flaw = "%s cannot be read back from its JSON, so a repeated request would not get it: return a record"
                .formatted(type.getName());
        try {
            if (isSame(written, json.writeValueAsString(json.readValue(written, type)))) {
                return written;
            }
            throw new IllegalStateException(flaw);
        } catch (JacksonException e) {
            throw new IllegalStateException(flaw, e);
        }
    }

    private boolean isSame(String one, String other) {
        return one.equals(other) || json.readTree(one).equals(json.readTree(other));
    }

    private String fingerprintOf(Object request) {
        var bytes = json.writer()
                .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .writeValueAsBytes(request);
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private JdbcClient.StatementSpec sql(RequestKey key, String sql) {
        return jdbc.sql(tables.in(sql))
                .param("key", key.key())
                .param("owner", tables.tenant().qualify(key.owner()));
    }
}
