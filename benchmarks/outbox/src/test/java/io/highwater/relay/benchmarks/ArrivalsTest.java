package io.highwater.relay.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.benchmarks.bank.Deposited;
import org.junit.jupiter.api.Test;

class ArrivalsTest {
    private final Arrivals arrivals = new Arrivals();

    @Test
    void tellsARepeatedEventFromOneThatWasOvertaken() {
        arrive(1, 1, 3, 2, 2, 3);
        arrive(2, 1, 2);

        var summary = arrivals.take();

        assertThat(summary.events()).isEqualTo(5);
        assertThat(summary.doubled()).isEqualTo(2);
        assertThat(summary.reordered()).isOne();
    }

    @Test
    void remembersTheEventsOfEarlierLoads() {
        arrive(1, 1, 2);
        arrivals.take();
        arrive(1, 2, 3);

        assertThat(arrivals.take().doubled()).isOne();
        assertThat(arrivals.distinct()).isEqualTo(3);
    }

    private void arrive(int account, int... versions) {
        for (int version : versions) {
            arrivals.add(new Deposited(account, version, 0, ""), 0);
        }
    }
}
