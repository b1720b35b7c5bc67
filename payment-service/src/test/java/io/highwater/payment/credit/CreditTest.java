package io.highwater.payment.credit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CreditTest {
    private final Credit credit = new Credit("alice", 1000);

    @BeforeEach
    void spend() {
        credit.authorize(500);
        credit.capture(200);
    }

    @Test
    void whatIsNeitherHeldNorTakenIsAvailable() {
        assertThat(credit.availableCents()).isEqualTo(500);
        assertThat(credit.covers(500)).isTrue();
        assertThat(credit.covers(501)).isFalse();
    }

    @Test
    void aLoweredLimitCoversNothing() {
        credit.limitTo(100, Instant.EPOCH);

        assertThat(credit.covers(1)).isFalse();
    }
}
