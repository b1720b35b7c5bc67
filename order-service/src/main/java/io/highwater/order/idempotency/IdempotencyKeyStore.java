package io.highwater.order.idempotency;

import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Remembers the answers to requests that carried a key, in the transaction that did the work.
@Component
public class IdempotencyKeyStore {
    /// A row without a user is from an instance of an earlier release. Its fingerprint covers the user.
    private static final String FIND = """
        SELECT fingerprint, response FROM idempotency_key
        WHERE key = :key AND (user_id = :userId OR (user_id = '' AND fingerprint = :fingerprint))
        ORDER BY user_id DESC LIMIT 1\
        """;

    private static final String CLAIM = """
        INSERT INTO idempotency_key (key, user_id, fingerprint)
        SELECT :key, :userId, :fingerprint WHERE NOT EXISTS (%s)
        ON CONFLICT DO NOTHING\
        """.formatted(FIND);

    private final JdbcClient jdbc;

    IdempotencyKeyStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Runs `action` the first time a customer sends a key, and returns its stored answer from then on. The keys of
    /// different customers have nothing to do with each other.
    ///
    /// Two requests with the same key at the same time: the second waits for the first. When `action` throws,
    /// nothing is remembered and the key can be used again.
    ///
    /// @param fingerprint digest of the request: the same key with another request is refused
    /// @throws KeyReusedException for a key that belongs to another request
    @Transactional
    public String once(String userId, String key, String fingerprint, Supplier<String> action) {
        var request = new Request(userId, key, fingerprint);
        if (!claim(request)) {
            return answerTo(request);
        }
        var answer = action.get();
        jdbc.sql("""
            UPDATE idempotency_key SET response = :response WHERE key = :key AND user_id = :userId\
            """)
                .param("response", answer)
                .param("key", key)
                .param("userId", userId)
                .update();
        return answer;
    }

    /// Whether a request with this key is committed, so that [#once] would not run its action.
    public boolean isUsed(String userId, String key, String fingerprint) {
        return find(new Request(userId, key, fingerprint)).isPresent();
    }

    private Optional<Stored> find(Request request) {
        return jdbc.sql(FIND).paramSource(request).query(Stored.class).optional();
    }

    private boolean claim(Request request) {
        return jdbc.sql(CLAIM).paramSource(request).update() == 1;
    }

    private String answerTo(Request request) {
        var stored = find(request).orElseThrow();
        if (!stored.fingerprint().equals(request.fingerprint())) {
            throw new KeyReusedException();
        }
        return stored.response();
    }

    record Request(String userId, String key, String fingerprint) {}

    private record Stored(String fingerprint, String response) {}
}
