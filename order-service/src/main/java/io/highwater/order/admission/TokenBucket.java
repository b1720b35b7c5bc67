package io.highwater.order.admission;

import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Admits a minimum rate of orders. It is a row in the database, because a rate limiter in each instance would let more
/// orders in with each instance. It saves up the tokens of ten seconds, because orders do not come evenly.
///
/// Thread-safety: any thread.
@Component
class TokenBucket {
    /// A time in the future means that the server's clock was set back.
    private static final String TAKE = """
        UPDATE admission_bucket
        SET empty_at = least(
            greatest(empty_at, clock_timestamp() - interval '10 seconds') + interval '1 second' / :rate,
            clock_timestamp())
        WHERE empty_at NOT BETWEEN clock_timestamp() - interval '1 second' / :rate AND clock_timestamp()\
        """;

    private final JdbcClient jdbc;
    private final int perSecond;

    /// Spares the database a statement for each refusal.
    private volatile long askAgainNs = System.nanoTime();

    TokenBucket(JdbcClient jdbc, AdmissionSettings settings) {
        this.jdbc = jdbc;
        this.perSecond = settings.minRate();
    }

    /// To be called outside of a transaction, which would keep the row locked.
    boolean tryTake() {
        long nowNs = System.nanoTime();
        if (perSecond == 0 || nowNs - askAgainNs < 0) {
            return false;
        }
        boolean taken = jdbc.sql(TAKE).param("rate", perSecond).update() == 1;
        if (!taken) {
            askAgainNs = nowNs + TimeUnit.SECONDS.toNanos(1) / perSecond;
        }
        return taken;
    }
}
