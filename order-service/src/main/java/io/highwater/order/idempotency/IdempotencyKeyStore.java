package io.highwater.order.idempotency;

import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Stores the responses to requests with an idempotency key, in the transaction that executes the request.
@Component
public class IdempotencyKeyStore {
    /// Finds a key. Instances of earlier releases write rows without a user, which the fingerprint covers.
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

    /// Runs `action` the first time a customer sends a key, and returns the stored response from then on. Keys are
    /// scoped to the customer.
    ///
    /// A concurrent request with the same key waits for the first. If `action` throws, nothing is stored and the
    /// key can be used again.
    ///
    /// @param fingerprint a digest of the request
    /// @throws KeyReusedException if the key was used with a different fingerprint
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

    /// Returns whether a request with this key is committed, so that [#once] would not run its action.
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
