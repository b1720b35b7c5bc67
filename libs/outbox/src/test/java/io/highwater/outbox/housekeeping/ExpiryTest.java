package io.highwater.outbox.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ExpiryTest {
    private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");

    private int left = 2_500;
    private int transactions;

    @Test
    void allOldRowsGoInPortions() {
        expiry(Duration.ofDays(1)).run();

        assertThat(left).isZero();
        assertThat(transactions).isEqualTo(3);
    }

    @Test
    void zeroKeepsThemForEver() {
        expiry(Duration.ZERO).run();

        assertThat(left).isEqualTo(2_500);
    }

    /// Users write -1 for unlimited retention, as with Kafka's `retention.ms`.
    @Test
    void aNegativeTimeKeepsThemForEverToo() {
        var expiry = expiry(Duration.ofMillis(-1));

        expiry.run();

        assertThat(left).isEqualTo(2_500);
        assertThat(expiry.keptSince()).isEqualTo(Instant.EPOCH);
    }

    private Expiry expiry(Duration keep) {
        return new Expiry("rows", keep, Clock.fixed(NOW, ZoneOffset.UTC), (before, limit) -> {
            assertThat(before).isEqualTo(NOW.minus(keep));
            transactions++;
            var deleted = Math.min(left, limit);
            left -= deleted;
            return deleted;
        });
    }
}
