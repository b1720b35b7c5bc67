package io.highwater.broker.server.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Usage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionMemoryTest {
    private static final int KIB = 1024;

    private final ConnectionMemory memory = new ConnectionMemory(1_000 * KIB, Usage.UNWATCHED);
    private final List<String> closed = new ArrayList<>();

    @Test
    void theLargestConnectionOfTheUserThatHoldsMostIsClosed() {
        open("shop", "large").add(400 * KIB);
        open("greedy", "first").add(290 * KIB);
        open("greedy", "second").add(310 * KIB);

        assertThat(open("shop", "modest").add(30 * KIB)).isTrue();
        assertThat(closed).containsExactly("second");
    }

    @Test
    void memoryCountsUntilItIsGivenBackAndOnlyTheModestGetInMeanwhile() {
        var gone = open("greedy", "gone");
        gone.add(1_000 * KIB);
        gone.close();

        var large = open("greedy", "large");
        assertThat(large.add(200 * KIB)).isFalse();
        assertThat(open("shop", "modest").add(30 * KIB)).isTrue();
        large.add(-200 * KIB);
        gone.add(-1_000 * KIB);
        assertThat(open("greedy", "again").add(900 * KIB)).isTrue();
    }

    @Test
    void whatTheClosedConnectionsOfOneUserStillHoldClosesNoneOfAnother() {
        for (int number = 0; number < 100; number++) {
            var parked = open("greedy", "greedy");
            if (!parked.add(60 * KIB)) {
                parked.add(-60 * KIB);
            }
            parked.close();
        }

        assertThat(open("shop", "modest").add(60 * KIB)).isTrue();
        assertThat(open("node", "follower").add(150 * KIB)).isTrue();
        assertThat(closed).containsOnly("greedy");
    }

    @Test
    void aConnectionThatHoldsMuchWaitsWhenHalfIsUsed() {
        var busy = open("shop", "busy");
        busy.add(100 * KIB);
        assertThat(busy.shouldWait()).isFalse();

        open("shop", "other").add(500 * KIB);

        assertThat(busy.shouldWait()).isTrue();
    }

    @Test
    void aLoginTakesWhatItHoldsOutOfTheMemoryOfStrangers() {
        var user = open("stranger", "user");
        user.add(900 * KIB);

        user.join(new ConnectionMemory(1_000 * KIB, Usage.UNWATCHED), "shop", () -> closed.add("user"));

        assertThat(open("stranger", "next").add(900 * KIB)).isTrue();
        assertThat(closed).isEmpty();
    }

    private ConnectionMemory.Account open(String user, String name) {
        var account = new ConnectionMemory.Account();
        account.join(memory, user, () -> closed.add(name));
        return account;
    }
}
