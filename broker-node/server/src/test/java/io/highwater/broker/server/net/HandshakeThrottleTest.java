package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.runtime.shard.ManualShard;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandshakeThrottleTest {
    private final ManualShard shard = new ManualShard();
    private final HandshakeThrottle pace = new HandshakeThrottle(shard, () -> {});
    private final List<Integer> done = new ArrayList<>();

    @Test
    void afterABurstHandshakesGetAThirdOfTheTimeAndThoseUnderWayGoFirst() {
        long beginMs = shard.monotonicMs();
        IntStream.range(0, 200).forEach(number -> pace.run(() -> work(number), false));
        int burst = done.size();
        pace.run(() -> work(-1), true);
        while (done.size() < 201) {
            shard.pass(1);
        }

        assertThat(burst).isBetween(50, 100);
        assertThat(done.get(burst)).isEqualTo(-1);
        assertThat(shard.monotonicMs() - beginMs).isBetween(850L, 1_000L);
    }

    private void work(int number) {
        done.add(number);
        shard.pass(2);
    }
}
