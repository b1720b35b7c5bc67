package io.highwater.broker.server.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.runtime.shard.ManualShard;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SmallFetchThrottleTest {
    private final ManualShard shard = new ManualShard();
    private final SmallFetchThrottle smallFetches = new SmallFetchThrottle(shard);
    private final List<Long> answeredMs = new ArrayList<>();

    @Test
    void answersThatComeTogetherLeaveOneByOneAndAPauseEarnsNoBurst() {
        long beginMs = shard.monotonicMs();

        answer(3);
        answer(2);

        assertThat(answeredMs).map(ms -> ms - beginMs).containsExactly(0L, 5L, 10L, 100L, 105L);
    }

    private void answer(int count) {
        for (int number = 0; number < count; number++) {
            smallFetches.pass(() -> answeredMs.add(shard.monotonicMs()));
        }
        for (int ms = 0; ms < 100; ms++) {
            shard.pass(1);
        }
    }
}
