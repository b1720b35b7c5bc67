package io.highwater.console.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RatesTest {
    private final Rates rates = new Rates();

    @Test
    void aRateIsOfTheLastTenSeconds() {
        rates.note("topic", 0, at(0));
        rates.note("topic", 1_000, at(20));
        assertThat(rates.perSecond("topic", at(20))).isEmpty();

        rates.note("topic", 1_010, at(24));

        assertThat(rates.perSecond("topic", at(24))).hasValue(2.5);
    }

    @Test
    void aCounterThatBeginsAgainHasNoNegativeRate() {
        rates.note("source", 500, at(0));
        rates.note("source", 0, at(2));

        assertThat(rates.perSecond("source", at(2))).isEmpty();
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }
}
