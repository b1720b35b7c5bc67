package io.highwater.broker.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulates a Raft quorum with injected faults. `-Dsim.seed=N` replays one seed, `-Dsim.seeds=N` runs more.
@Tag("full")
class QuorumSimulationTest {
    static LongStream seeds() {
        Long one = Long.getLong("sim.seed");
        return one != null ? LongStream.of(one) : LongStream.range(0, Integer.getInteger("sim.seeds", 200));
    }

    static LongStream firstSeeds() {
        return seeds().limit(10);
    }

    static LongStream otherSeeds() {
        return seeds().skip(firstSeeds().count());
    }

    @ParameterizedTest
    @MethodSource("firstSeeds")
    void neverLosesWhatIsCommittedAndAgreesInTheEnd(long seed) {
        var quorum = new SimulatedQuorum(seed, RaftSettings.DEFAULT);

        quorum.run(30_000, 15_000);

        assertThat(quorum.committedEnd()).isGreaterThan(20);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("otherSeeds")
    void theSameHoldsForMoreSeeds(long seed) {
        neverLosesWhatIsCommittedAndAgreesInTheEnd(seed);
    }

    @Test
    void disksThatChangeAtAnyMomentNeverLoseWhatIsCommitted() {
        int changes = seeds().mapToInt(seed -> {
                    var quorum = new SimulatedQuorum(seed, RaftSettings.DEFAULT);
                    assertThatCode(() -> quorum.runRecklessly(30_000))
                            .as("seed %s", seed)
                            .doesNotThrowAnyException();
                    return quorum.disksChanged();
                })
                .sum();

        assertThat((long) changes).isGreaterThanOrEqualTo(seeds().count() / 2);
    }

    /// On an overloaded machine, votes arrive after the candidate's election timeout.
    @ParameterizedTest
    @MethodSource("seeds")
    void votersThatAnswerTooLateFindALeaderAllTheSame(long seed) {
        var settings = new RaftSettings(100, 100, 1_500, 300, 20, 100);
        var quorum = new SimulatedQuorum(seed, settings);

        assertThat(quorum.findLeader(200, 20_000)).isLessThan(12);
    }

    /// On an overloaded machine, a healthy leader responds later than a follower's usual timeout.
    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaderThatIsSlowAsEverybodyElseIsKept(long seed) {
        var quorum = new SimulatedQuorum(seed, RaftSettings.DEFAULT);

        assertThat(quorum.findLeader(800, 60_000)).isLessThan(12);
    }

    /// Verifies the safety check itself with a deliberate bug.
    @Test
    void votesThatAreNotWrittenDownAreNoticed() {
        assertThat(LongStream.range(0, 200).anyMatch(QuorumSimulationTest::votesTwice))
                .isTrue();
    }

    private static boolean votesTwice(long seed) {
        try {
            new SimulatedQuorum(seed, RaftSettings.DEFAULT).forgettingVotes().run(30_000, 15_000);
            return false;
        } catch (AssertionError e) {
            return String.valueOf(e.getMessage()).contains("voted twice");
        }
    }
}
