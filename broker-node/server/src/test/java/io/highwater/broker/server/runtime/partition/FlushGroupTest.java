package io.highwater.broker.server.runtime.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.runtime.shard.ManualShard;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class FlushGroupTest {
    private final ManualShard shard = new ManualShard();
    private final FlushGroup group = new FlushGroup(shard);
    private final Queue<Runnable> underWay = new ArrayDeque<>();
    private final Log first = new Log();
    private final Log second = new Log();

    @Test
    void theLastRequestInFlightBeginsAllFlushesWhicheverPartitionItIsFor() {
        learnFiveInFlight();

        first.append(4);
        shard.runAll();
        assertThat(underWay).isEmpty();

        second.append(1);
        shard.runAll();
        assertThat(underWay).hasSize(2);
    }

    @Test
    void aFlushDoesNotWaitForThatOfAnotherPartition() {
        learnFiveInFlight();
        first.append(5);
        shard.runAll();

        second.append(1);
        shard.runAll();

        assertThat(underWay).hasSize(2);
    }

    @Test
    void earlierFlushesThatEndDoNotProlongTheWait() {
        learnFiveInFlight();
        for (int number = 0; number < 6; number++) {
            new Log().append(5);
            shard.runAll();
        }
        underWay.remove().run();

        first.append(1);
        for (int ms = 0; ms < Linger.MAX_WAIT_MS; ms++) {
            shard.runAll();
            assertThat(first.appends).isOne();
            underWay.remove().run();
            shard.pass(1);
        }

        shard.runAll();
        assertThat(first.appends).isZero();
    }

    private void learnFiveInFlight() {
        for (int trip = 0; trip < 8; trip++) {
            first.append(2);
            second.append(3);
            shard.runAll();
            underWay.forEach(Runnable::run);
            underWay.clear();
        }
    }

    private final class Log implements FlushGroup.Member {
        int appends;

        void append(int batches) {
            if (appends == 0) {
                group.add(this);
            }
            for (int number = 0; number < batches; number++) {
                appends++;
                group.appended(16_384);
            }
        }

        @Override
        public int unflushedAppends() {
            return appends;
        }

        @Override
        public long unflushedBytes() {
            return appends * 16_384L;
        }

        @Override
        public void begin(Runnable onEnd) {
            appends = 0;
            underWay.add(onEnd);
        }
    }
}
