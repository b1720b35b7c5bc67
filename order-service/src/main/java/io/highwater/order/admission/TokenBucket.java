package io.highwater.order.admission;

import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// A token bucket that admits a minimum rate of orders. It is a database row, so that the rate does not grow with the
/// number of instances. It holds up to ten seconds' worth of tokens, because orders arrive unevenly.
///
/// Thread-safety: any thread.
@Component
class TokenBucket {
    /// Takes a token. An `empty_at` in the future means that the server's clock was set back.
    private static final String TAKE = """
        UPDATE admission_bucket
        SET empty_at = least(
            greatest(empty_at, clock_timestamp() - interval '10 seconds') + interval '1 second' / :rate,
            clock_timestamp())
        WHERE empty_at NOT BETWEEN clock_timestamp() - interval '1 second' / :rate AND clock_timestamp()\
        """;

    private final JdbcClient jdbc;
    private final int perSecond;

    /// Earliest time of the next query after a refusal, so that not every refusal costs a statement.
    private volatile long askAgainNs = System.nanoTime();

    TokenBucket(JdbcClient jdbc, AdmissionSettings settings) {
        this.jdbc = jdbc;
        this.perSecond = settings.minRate();
    }

    /// Takes a token if there is one. Call it outside a transaction, which would keep the row locked.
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
