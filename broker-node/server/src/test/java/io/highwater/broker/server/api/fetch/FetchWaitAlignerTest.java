package io.highwater.broker.server.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FetchWaitAlignerTest {
    private final Random random = new Random(1);

    @Test
    void aWaitNeverEndsEarlyAndOnlyALongOneEndsLate() {
        for (int trial = 0; trial < 10_000; trial++) {
            long nowMs = random.nextLong() / 1_000_000;
            int waitMs = trial == 0 ? Integer.MAX_VALUE : random.nextInt(-1, 1_000);

            long delayMs = FetchWaitAligner.deadlineMs(nowMs, waitMs, trial) - nowMs - waitMs;

            assertThat(delayMs).isBetween(0L, waitMs < 500 ? 0L : 32L);
        }
    }

    @Test
    void idleConsumersFallIntoStep() {
        assertThat(beatsAfterTwentySeconds(100)).hasSize(1);
    }

    @Test
    void thousandsAreSpreadOverSeveralBeats() {
        assertThat(beatsAfterTwentySeconds(2_000)).hasSize(4);
    }

    /// Returns the distinct response times of consumers that start at random times and fetch again within 10 ms.
    private Set<Long> beatsAfterTwentySeconds(int consumers) {
        var beats = new HashSet<Long>();
        for (int connection = 0; connection < consumers; connection++) {
            long answeredMs = random.nextInt(500);
            while (answeredMs < 20_000) {
                answeredMs = FetchWaitAligner.deadlineMs(answeredMs + random.nextInt(10), 500, connection);
            }
            beats.add(answeredMs);
        }
        return beats;
    }
}
