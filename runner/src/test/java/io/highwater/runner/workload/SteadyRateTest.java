package io.highwater.runner.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.runner.PlatformException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SteadyRateTest {
    @Test
    void unitsAreDueAtEvenDistancesHoweverLateTheyRun() throws InterruptedException {
        List<Instant> due = new SteadyRate(1_000).run(number -> number < 50, (_, time) -> time);

        assertThat(due).hasSize(50).isSorted();
        assertThat(due.getFirst().until(due.getLast())).isEqualTo(Duration.ofMillis(49));
    }

    @Test
    void aFailedUnitEndsEndlessWorkWithItsOwnError() {
        var failure = new PlatformException("refused");

        assertThatThrownBy(() -> new SteadyRate(1_000).run(_ -> true, (number, _) -> {
                    if (number == 3) {
                        throw failure;
                    }
                    return number;
                }))
                .isSameAs(failure);
    }
}
