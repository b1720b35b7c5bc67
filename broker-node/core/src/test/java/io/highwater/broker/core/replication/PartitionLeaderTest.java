package io.highwater.broker.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.core.replication.ReplicationEffect.HighWatermark;
import io.highwater.broker.core.replication.ReplicationEffect.Propose;
import io.highwater.broker.core.replication.ReplicationEffect.Reject;
import io.highwater.broker.core.replication.ReplicationEvent.Appended;
import io.highwater.broker.core.replication.ReplicationEvent.Brokers;
import io.highwater.broker.core.replication.ReplicationEvent.Decided;
import io.highwater.broker.core.replication.ReplicationEvent.Durable;
import io.highwater.broker.core.replication.ReplicationEvent.Fetched;
import io.highwater.broker.core.replication.ReplicationEvent.Refused;
import io.highwater.broker.core.replication.ReplicationEvent.Tick;
import io.highwater.broker.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartitionLeaderTest {
    private static final short ALL = -1;
    private static final short LEADER = 1;
    private static final short NONE = 0;

    private static final Set<Integer> ALL_THREE = Set.of(0, 1, 2);
    private static final Map<Integer, Long> BROKERS = Map.of(0, 10L, 1, 11L, 2, 12L);
    private static final long LAG_MS = 1_000;

    private final PartitionLeader leader = leader(ALL_THREE, ALL_THREE, 2);
    private final PartitionLeader alone = leader(Set.of(0), Set.of(0), 1);

    private static PartitionLeader leader(Set<Integer> replicas, Set<Integer> inSync, int minInSync) {
        return new PartitionLeader(start(replicas, inSync, minInSync, 0, 0), 0);
    }

    private static PartitionLeader.Start start(
            Set<Integer> replicas, Set<Integer> inSync, int minInSync, long highWatermark, long logEnd) {
        var state = new PartitionState(5, 1, replicas, inSync);
        return new PartitionLeader.Start(0, state, BROKERS, minInSync, LAG_MS, highWatermark, logEnd, logEnd);
    }

    private static Fetched fetched(int replica, int leaderEpoch, long offset) {
        return fetched(replica, leaderEpoch, offset, 0);
    }

    private static Fetched fetched(int replica, int leaderEpoch, long offset, long nowMs) {
        return new Fetched(replica, 10 + replica, leaderEpoch, offset, nowMs);
    }

    private static Decided decided(int leaderEpoch, int partitionEpoch, Set<Integer> inSync) {
        return new Decided(new PartitionState(leaderEpoch, partitionEpoch, ALL_THREE, inSync), 0);
    }

    @Test
    void aloneTheHighWatermarkFollowsTheDisk() {
        assertThat(alone.on(new Appended(10, 0))).isEmpty();

        assertThat(alone.on(new Durable(7))).containsExactly(new HighWatermark(7));
        assertThat(alone.on(new Durable(10))).containsExactly(new HighWatermark(10));
    }

    @Test
    void highWatermarkWaitsForTheSlowestInSyncReplica() {
        leader.on(new Appended(10, 0));
        leader.on(new Durable(10));
        leader.on(fetched(1, 5, 10));

        var effects = leader.on(fetched(2, 5, 4));

        assertThat(effects).containsExactly(new HighWatermark(4));
    }

    @Test
    void highWatermarkAlsoWaitsForOurOwnDisk() {
        leader.on(new Appended(10, 0));
        leader.on(fetched(1, 5, 10));

        assertThat(leader.on(fetched(2, 5, 10))).isEmpty();
        assertThat(leader.on(new Durable(10))).containsExactly(new HighWatermark(10));
    }

    @Test
    void flushesThatReportOutOfOrderTakeNothingBack() {
        alone.on(new Appended(10, 0));
        alone.on(new Durable(10));

        assertThat(alone.on(new Durable(5))).isEmpty();
        assertThat(alone.durableOffset()).isEqualTo(10);
    }

    @Test
    void followersOfAnotherEpochAreRejected() {
        assertThat(leader.on(fetched(1, 4, 0))).containsExactly(new Reject(1, ErrorCode.FENCED_LEADER_EPOCH));
        assertThat(leader.on(fetched(1, 6, 0))).containsExactly(new Reject(1, ErrorCode.UNKNOWN_LEADER_EPOCH));
    }

    @Test
    void followerThatClaimsMoreThanWeHaveIsRejected() {
        assertThat(leader.on(fetched(1, 5, 1))).containsExactly(new Reject(1, ErrorCode.OFFSET_OUT_OF_RANGE));
    }

    @Test
    void followerThatLostItsTailCountsForLess() {
        leader.on(new Appended(10, 0));
        leader.on(fetched(1, 5, 10));
        leader.on(new Fetched(1, 20, 5, 3, 0));
        leader.on(new Durable(10));

        assertThat(leader.on(fetched(2, 5, 10))).containsExactly(new HighWatermark(3));
    }

    @Test
    void aFetchThatWasOvertakenTakesNothingBack() {
        leader.on(new Appended(10, 0));
        leader.on(fetched(1, 5, 10));
        leader.on(fetched(1, 5, 3));
        leader.on(new Durable(10));

        assertThat(leader.on(fetched(2, 5, 10))).containsExactly(new HighWatermark(10));
    }

    @Test
    void replicaThatFallsOutNoLongerHoldsUp() {
        leader.on(new Appended(10, 0));
        leader.on(new Durable(10));
        leader.on(fetched(1, 5, 10));

        assertThat(leader.on(decided(5, 2, Set.of(0, 1)))).containsExactly(new HighWatermark(10));
    }

    @Test
    void highWatermarkStandsStillBelowTheMinimumOfInSyncReplicas() {
        leader.on(new Appended(10, 0));
        leader.on(new Durable(10));

        assertThat(leader.on(decided(5, 2, Set.of(0)))).isEmpty();
        assertThat(leader.checkProduce(ALL)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(leader.checkProduce(LEADER)).isEqualTo(ErrorCode.NONE);
        assertThat(leader.outcome(ALL, 10)).contains(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    }

    @Test
    void decisionsAboutAnotherLeadershipAreIgnored() {
        assertThat(leader.on(decided(4, 2, Set.of(0)))).isEmpty();
        assertThat(leader.state().inSync()).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void acksSayWhatAProducerWaitsFor() {
        leader.on(new Appended(10, 0));
        assertThat(leader.outcome(NONE, 10)).contains(ErrorCode.NONE);
        assertThat(leader.outcome(LEADER, 10)).isEmpty();
        assertThat(leader.outcome(ALL, 10)).isEmpty();

        leader.on(new Durable(10));
        assertThat(leader.outcome(LEADER, 10)).contains(ErrorCode.NONE);
        assertThat(leader.outcome(ALL, 10)).isEmpty();

        leader.on(fetched(1, 5, 10));
        leader.on(fetched(2, 5, 10));
        assertThat(leader.outcome(ALL, 10)).contains(ErrorCode.NONE);
    }

    @Test
    void impossibleThingsStopThePartition() {
        alone.on(new Appended(10, 0));

        assertThatThrownBy(() -> alone.on(new Appended(9, 0))).isInstanceOf(InvariantViolation.class);
        assertThatThrownBy(() -> alone.on(new Durable(11))).isInstanceOf(InvariantViolation.class);
        assertThatThrownBy(() -> leader.on(decided(5, 2, Set.of(1)))).isInstanceOf(InvariantViolation.class);
        assertThatThrownBy(() -> start(ALL_THREE, Set.of(1), 1, 0, 0)).isInstanceOf(InvariantViolation.class);
        assertThatThrownBy(() -> start(ALL_THREE, Set.of(0), 1, 5, 4)).isInstanceOf(InvariantViolation.class);
    }

    @Test
    void whateverTheOrderTheHighWatermarkOnlyGrowsAndNeverPassesAnInSyncReplica() {
        for (var seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var partition = leader(ALL_THREE, ALL_THREE, 1);
            long end = 0;
            var reached = new long[3];
            for (var step = 0; step < 200; step++) {
                var before = partition.highWatermark();
                switch (random.nextInt(3)) {
                    case 0 -> partition.on(new Appended(end += random.nextInt(5), 0));
                    case 1 -> {
                        var durable = random.nextLong(end + 1);
                        reached[0] = Math.max(reached[0], durable);
                        partition.on(new Durable(durable));
                    }
                    default -> {
                        var replica = 1 + random.nextInt(2);
                        reached[replica] = Math.max(reached[replica], random.nextLong(end + 1));
                        partition.on(fetched(replica, 5, reached[replica]));
                    }
                }
                assertThat(partition.highWatermark()).as("seed %s", seed).isGreaterThanOrEqualTo(before);
                for (var offset : reached) {
                    assertThat(partition.highWatermark()).as("seed %s", seed).isLessThanOrEqualTo(offset);
                }
            }
        }
    }

    @Test
    void whoHasNotHadEverythingForTooLongIsToLeaveTheInSyncReplicas() {
        leader.on(new Appended(10, 0));
        leader.on(fetched(1, 5, 10, 900));

        assertThat(leader.on(new Tick(LAG_MS))).isEmpty();
        assertThat(leader.on(new Tick(LAG_MS + 1))).containsExactly(new Propose(5, 1, Map.of(0, 10L, 1, 11L)));
        assertThat(leader.on(new Tick(LAG_MS + 2))).isEmpty();
    }

    @Test
    void whoWaitedLongForMoreGetsTheWholeLagAgain() {
        leader.on(new Appended(10, 5 * LAG_MS));

        assertThat(leader.on(new Tick(5 * LAG_MS))).hasSize(1);

        PartitionLeader idle = leader(ALL_THREE, ALL_THREE, 2);
        idle.on(fetched(1, 5, 0));
        idle.on(fetched(2, 5, 0));
        idle.on(new Appended(10, 5 * LAG_MS));

        assertThat(idle.on(new Tick(6 * LAG_MS))).isEmpty();
    }

    /// KAFKA-13091: the controller may reject the ISR change and elect the replica that was to be removed.
    @Test
    void untilItIsDecidedWhoLeavesStillCounts() {
        leader.on(new Appended(10, 0));
        leader.on(new Durable(10));
        leader.on(fetched(1, 5, 10, LAG_MS + 1));

        leader.on(new Tick(LAG_MS + 1));

        assertThat(leader.on(fetched(1, 5, 10, LAG_MS + 2))).isEmpty();
        assertThat(leader.highWatermark()).isZero();
        assertThat(leader.on(decided(5, 2, Set.of(0, 1)))).containsExactly(new HighWatermark(10));
    }

    @Test
    void followerUnderSteadyLoadStaysInSyncThoughItNeverReachesTheEnd() {
        for (long now = 0; now < 10 * LAG_MS; now += 100) {
            leader.on(new Appended(now + 100, now));
            leader.on(fetched(1, 5, now, now));
            leader.on(fetched(2, 5, now, now));
            assertThat(leader.on(new Tick(now))).isEmpty();
        }
    }

    @Test
    void whoHasReachedTheHighWatermarkJoinsAndCountsFromThatMoment() {
        PartitionLeader rejoined = leader(ALL_THREE, Set.of(0, 1), 2);
        rejoined.on(new Appended(10, 0));
        rejoined.on(new Durable(10));
        rejoined.on(fetched(1, 5, 10));

        assertThat(rejoined.on(fetched(2, 5, 10))).containsExactly(new Propose(5, 1, Map.of(0, 10L, 1, 11L, 2, 12L)));

        rejoined.on(new Appended(20, 0));
        rejoined.on(new Durable(20));
        assertThat(rejoined.on(fetched(1, 5, 20))).isEmpty();
        assertThat(rejoined.on(fetched(2, 5, 20))).containsExactly(new HighWatermark(20));
    }

    @Test
    void whoIsFencedOrOfAnEarlierLifeDoesNotJoin() {
        PartitionLeader left = leader(ALL_THREE, Set.of(0, 1), 2);

        assertThat(left.on(new Fetched(2, 7, 5, 0, 0))).isEmpty();
        assertThat(left.on(new Brokers(Map.of(0, 10L, 1, 11L), 0))).isEmpty();
        assertThat(left.on(fetched(2, 5, 0))).isEmpty();
        assertThat(left.on(new Brokers(BROKERS, 0))).hasSize(1);
    }

    @Test
    void fetchesOfAnEarlierLifeDoNotCount() {
        leader.on(new Appended(10, 0));
        leader.on(fetched(1, 5, 4));

        assertThat(leader.on(new Fetched(1, 3, 5, 10, 0))).containsExactly(new Reject(1, ErrorCode.STALE_BROKER_EPOCH));
    }

    @Test
    void aLostRequestMayStillArriveSoWhoItNamesCountsUntilTheNextDecision() {
        PartitionLeader left = leader(ALL_THREE, Set.of(0, 1), 2);
        left.on(fetched(2, 5, 0));
        left.on(new Appended(10, 0));
        left.on(new Durable(10));

        assertThat(left.on(new Refused(1, 10))).containsExactly(new Propose(5, 1, Map.of(0, 10L, 1, -1L)));
        assertThat(left.on(fetched(1, 5, 10, 10))).isEmpty();
        left.on(new Brokers(Map.of(0, 10L, 1, 11L), 100));
        assertThat(left.on(decided(5, 2, Set.of(0, 1)))).containsExactly(new HighWatermark(10));
    }

    @Test
    void afterAWithdrawnChangeWhoIsReadyIsProposedAtOnce() {
        PartitionLeader left = leader(ALL_THREE, Set.of(0, 1), 2);
        left.on(fetched(2, 5, 0));
        left.on(new Refused(1, 10));

        assertThat(left.on(decided(5, 2, Set.of(0, 1)))).hasSize(1);
    }

    @Test
    void whatIsKnownAlreadyChangesNothing() {
        leader.on(decided(5, 3, Set.of(0, 1)));

        assertThat(leader.on(decided(5, 2, ALL_THREE))).isEqualTo(List.of());
        assertThat(leader.state().inSync()).containsExactlyInAnyOrder(0, 1);
    }
}
