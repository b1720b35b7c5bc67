package io.highwater.broker.server.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplicaFetchTimerTest {
    private static final long NEVER = ReplicaFetchTimer.NEVER;

    private final ReplicaFetchTimer time = ReplicaFetchTimer.of(1_000, 500, true, 25);

    @Test
    void recordsGoAtOnceUnlessMoreAreExpected() {
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.URGENT, 0, NEVER, 1_000))
                .isEqualTo(1_000);
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.URGENT, 1_003, NEVER, 1_000))
                .isEqualTo(1_003);
    }

    @Test
    void aNewHighWatermarkWaitsALittleAndOnlyAfterAnAcknowledgement() {
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.NEWS, 0, NEVER, 1_000)).isEqualTo(1_025);
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.NEWS, 0, NEVER, 1_030)).isEqualTo(1_030);
        assertThat(ReplicaFetchTimer.of(1_000, 500, false, 25).dueMs(ReplicaFetchTimer.Finding.NEWS, 0, NEVER, 1_030))
                .isEqualTo(1_500);
    }

    @Test
    void withoutNewsTheFetchWaitsAsLongAsItAsksButNotForDays() {
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.NOTHING, 0, NEVER, 1_030))
                .isEqualTo(1_500);
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.NOTHING, 0, NEVER, 1_500))
                .isEqualTo(1_500);
        assertThat(ReplicaFetchTimer.of(0, Integer.MAX_VALUE, false, 25).expiresMs())
                .isEqualTo(5_000);
    }

    @Test
    void throttledRecordsAreLookedAtAgainWhenTheyMayGo() {
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.NOTHING, 0, 1_100, 1_030))
                .isEqualTo(1_100);
        assertThat(time.dueMs(ReplicaFetchTimer.Finding.NOTHING, 0, 1_030, 1_030))
                .isEqualTo(1_031);
    }
}
