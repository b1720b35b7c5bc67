package io.highwater.broker.core.share;

import static io.highwater.broker.core.share.Acknowledgement.ACCEPT;
import static io.highwater.broker.core.share.Acknowledgement.REJECT;
import static io.highwater.broker.core.share.Acknowledgement.RELEASE;
import static io.highwater.broker.core.share.Acknowledgement.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.share.state.ShareCoordinator;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.core.share.state.StateRecord;
import io.highwater.broker.core.share.state.StateRequest;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ShareFetchResponse;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a share partition over an unbounded log with ten records per batch.
class SharePartitionTest {
    private static final SharePartitionKey KEY = new SharePartitionKey("queue", new Uuid(1, 2), 0);

    private DeliverySettings settings = new DeliverySettings(1_000, 5, 100, true, true, 0, 0);
    private SharePartition share = new SharePartition(ShareState.initial(1, 0), () -> settings);
    private long nowMs;

    @Test
    void membersGetWholeBatchesUnlessTheyInsistOnTheirLimit() {
        assertThat(fetch(1, 15, false)).isEqualTo("0-19#1");
        assertThat(fetch(2, 15, true)).isEqualTo("20-34#1");
        assertThat(fetch(3, 1, false)).isEqualTo("35-39#1");
    }

    @Test
    void oneUnfinishedRecordHoldsTheWindow() {
        assertThat(fetch(1, 500, false)).isEqualTo("0-99#1");
        say(1, 1, 99, ACCEPT);
        assertThat(fetch(2, 500, false)).isEmpty();
        assertThat(share.takeChange().lag(200)).isEqualTo(101);

        say(1, 0, 0, ACCEPT);

        assertThat(fetch(2, 1, false)).isEqualTo("100-109#1");
    }

    @Test
    void aLockEndsWithItsTimeOrItsSessionUnlessItIsRenewed() {
        fetch(1, 10, false);
        pass(900);
        fetch(2, 10, false);
        fetch(1, 10, false);
        say(1, 0, 4, RENEW);
        pass(100);
        assertThat(fetch(3, 5, true)).isEqualTo("5-9#2");

        share.release(1);

        assertThat(fetch(3, 15, true)).isEqualTo("0-4#2 20-29#2");
    }

    @Test
    void acknowledgementsOfRecordsThatAreNotHeldChangeNothing() {
        assertThat(say(1, 0, 0, ACCEPT)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        fetch(1, 10, false);
        fetch(2, 10, false);

        assertThat(say(1, 0, 10, ACCEPT)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(say(1, 0, Long.MAX_VALUE, ACCEPT)).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(share.hasChanged()).isFalse();
    }

    @Test
    void aRecordThatKillsItsConsumersEndsAloneAndWaitsForItsDeadLetter() {
        for (var expected : List.of("0-19#1", "0-19#2", "0-19#3", "0-9#4", "0-0#5")) {
            assertThat(fetch(1, 20, false)).isEqualTo(expected);
            share.release(1);
        }
        var letter = new DeadLetter(0, (short) 5, false);
        assertThat(share.deadLetters()).containsExactly(letter);
        share.skip(0, 50);
        assertThat(share.startOffset()).isZero();

        share.archive(letter);

        assertThat(share.startOffset()).isEqualTo(50);
    }

    @Test
    void thePauseOfAReleasedRecordDoublesUpToItsLimit() {
        settings = new DeliverySettings(1_000, 10, 100, true, false, 100, 500);
        for (var pauseMs : List.of(100, 200, 400, 500, 500)) {
            assertThat(fetch(1, 1, true)).startsWith("0-0");
            say(1, 0, 0, RELEASE);
            pass(pauseMs - 1);
            assertThat(share.nextOffset(1)).isOne();
            pass(1);
        }
    }

    @Test
    void aHugeGapCostsNothing() {
        fetch(1, 10, false);
        share.skip(0, 1L << 40);
        assertThat(share.bytes()).isLessThan(2_000);

        assertThat(say(1, 0, 9, ACCEPT)).isEqualTo(ErrorCode.NONE);
        assertThat(share.startOffset()).isEqualTo(1L << 40);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void whatIsStoredIsWhatTheLeaderHasAlthoughWritesAreLostOrComeLate(int seed) {
        var random = new Random(seed);
        var coordinator = new ShareCoordinator(Budget.unlimited());
        ask(coordinator, new StateRequest.Initialize(1, 0));
        var sent = new ArrayList<ShareState>();
        for (var leaderEpoch = 0; leaderEpoch < 20; leaderEpoch++) {
            share = new SharePartition(ask(coordinator, new StateRequest.Read(leaderEpoch)), () -> settings);
            for (var step = 0; step < 100; step++) {
                doAnything(random);
                sent.add(share.takeChange());
                ask(coordinator, new StateRequest.Write(sent.get(random.nextInt(sent.size()))));
                if (random.nextInt(5) == 0) {
                    share.storeAgain();
                    continue;
                }
                ask(coordinator, new StateRequest.Write(sent.getLast()));
                share.storeAgain();
                assertThat(ask(coordinator, new StateRequest.Summarize())).isEqualTo(share.takeChange());
            }
        }
        assertThat(share.startOffset()).isGreaterThan(100);
    }

    private void doAnything(Random random) {
        fetch(random.nextInt(3), random.nextInt(1, 20), random.nextBoolean());
        for (var i = 0; i < 20; i++) {
            var first = share.startOffset() + random.nextInt(100);
            say(
                    random.nextInt(3),
                    first,
                    first + random.nextInt(3),
                    List.of(ACCEPT, RELEASE, REJECT, RENEW).get(random.nextInt(4)));
        }
        pass(random.nextInt(300));
        share.deadLetters().limit(random.nextInt(3)).toList().forEach(share::archive);
    }

    private static ShareState ask(ShareCoordinator coordinator, StateRequest request) {
        var decision = coordinator.decide(KEY, request);
        decision.record()
                .flatMap(record -> StateRecord.read(
                        Unpooled.wrappedBuffer(record.keyBytes()), Unpooled.wrappedBuffer(record.valueBytes(0))))
                .ifPresent(coordinator::replay);
        return decision.result().state();
    }

    /// Acquires records and returns their offset ranges with the delivery counts.
    private String fetch(long session, int maxRecords, boolean isStrict) {
        var demand = new FetchBudget(session, maxRecords, isStrict);
        var acquired = new ArrayList<ShareFetchResponse.AcquiredRecords>();
        for (var base = share.nextOffset(1) / 10 * 10; !demand.isMet() && share.isInReach(base); base += 10) {
            share.acquire(base, base + 10, demand, acquired, nowMs);
        }
        return acquired.stream()
                .map(one -> "%s-%s#%s".formatted(one.firstOffset(), one.lastOffset(), one.deliveryCount()))
                .collect(Collectors.joining(" "));
    }

    private ErrorCode say(long session, long first, long last, byte type) {
        return share.acknowledge(session, List.of(new Acknowledgement(first, last, List.of(type))), nowMs);
    }

    private void pass(long ms) {
        nowMs += ms;
        share.expire(nowMs);
    }
}
