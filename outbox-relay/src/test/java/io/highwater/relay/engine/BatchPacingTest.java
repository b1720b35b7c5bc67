package io.highwater.relay.engine;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BatchPacingTest {

    private static final Duration LINGER = Duration.ofNanos(200_000);

    /// The clock overflows during each test, as `System.nanoTime` may.
    private long nowNs = Long.MAX_VALUE - ofMillis(700).toNanos();

    private final BatchPacing pacing = new BatchPacing(nowNs);

    @Test
    void aQuietSourceDoesNotPauseHoweverSlowItsCluster() {
        assertThat(lastWait(2, ofMillis(40))).isEqualTo(LINGER);
    }

    @Test
    void quickBatchesAreFiveMillisecondsApart() {
        assertThat(lastWait(10, ofMillis(1))).isEqualTo(ofMillis(4));
    }

    @Test
    void aBusySourcePausesForTwiceItsLastBatchUpToALimit() {
        assertThat(lastWait(50, ofMillis(10))).isEqualTo(ofMillis(20));
        assertThat(lastWait(50, ofMillis(100))).isEqualTo(ofMillis(50));
    }

    @Test
    void aSourceThatHasCalmedDownStopsPausing() {
        lastWait(50, ofMillis(20));

        assertThat(lastWait(1, ofMillis(20))).isEqualTo(LINGER);
    }

    @Test
    void theTimeWithoutRowsCountsTowardsThePause() {
        lastWait(50, ofMillis(10));
        nowNs += ofMillis(15).toNanos();
        pacing.sent(nowNs);

        assertThat(Duration.ofNanos(pacing.dueNs(nowNs) - nowNs)).isEqualTo(ofMillis(5));
    }

    /// Sends 200 batches, each as soon as it is due, and returns how long the last one has waited.
    private Duration lastWait(int rows, Duration sendTime) {
        var waitNs = 0L;
        for (var batch = 0; batch < 200; batch++) {
            waitNs = pacing.dueNs(nowNs) - nowNs;
            nowNs += waitNs;
            pacing.began(rows, nowNs);
            nowNs += sendTime.toNanos();
            pacing.sent(nowNs);
        }
        return Duration.ofNanos(waitNs);
    }
}
