package io.highwater.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs a fixed set of simulation seeds; [Explore] runs new ones.
///
/// `-Dsim.seed=7` runs one seed, and `-Dsim.seeds=5000` the first 5000.
@Tag("full")
class ClusterSimulationTest {
    private static final String ONLY = "sim.seed";
    private static final int FIRST_SEEDS = 40;

    /// Seeds that have found a bug. Each bug also has its own test, because a run changes with the broker's timing.
    private static final Map<Long, String> FINDERS = Map.ofEntries(
            Map.entry(1_798_299_626_591L, "a coordinator whose log could not be read once was never loaded"),
            Map.entry(29L, "a new leader of the quorum named the high watermark that it had at its start"),
            Map.entry(34L, "a node that was starting told a consumer with rights that it had none"),
            Map.entry(60L, "a torn partition.metadata named another topic"),
            Map.entry(146L, "a follower that had changed its log directory was dropped by its fetcher"),
            Map.entry(195L, "a leader that had changed its log directory told its followers of no more records"),
            Map.entry(374L, "a directory that failed at the end of a move stayed in use"),
            Map.entry(469L, "a replica whose disk had failed was taken back into sync"),
            Map.entry(550L, "a failed deletion after a move was thrown at the thread"),
            Map.entry(883L, "the last leader was elected with an empty disk"),
            Map.entry(3_781L, "epochs that a full disk had not stored made the store's records pass for others"),
            Map.entry(102_526L, "a tiered log on a full disk dropped segments and forgot their producers"),
            Map.entry(113_272L, "as 102526"),
            Map.entry(702_646L, "as 102526"),
            Map.entry(305_107L, "a replaced voter never found the leader whose address its log lacked"),
            Map.entry(4_001_248L, "the checker did not know that an empty group without offsets is deleted"),
            Map.entry(5_070_696L, "a share partition went on after its own write had ended it"),
            Map.entry(1_798_309_857_983L, "the simulated network delivered an answer whose log was cut meanwhile"),
            Map.entry(1_798_309_858_532L, "a directory that failed to close kept its lock, and those of the others"),
            Map.entry(
                    1_798_309_859_027L,
                    "a replica was created again while its old directory had failed: no next start"),
            Map.entry(
                    1_798_309_859_347L,
                    "a follower that had opened its log on a full disk waited for a flush for ever"));

    private static final List<Simulation.Outcome> OUTCOMES = new ArrayList<>();

    /// Runs the seeds sequentially. Parallel runs can contend for a JDK monitor; if [Fibers] abandons the fiber
    /// that is next in line for it, all threads behind that fiber block forever.
    @BeforeAll
    static void runTheHistories() {
        seeds().distinct().sorted().forEach(seed -> OUTCOMES.add(Simulation.run(seed, false)));
    }

    private static LongStream seeds() {
        Long only = Long.getLong(ONLY);
        if (only != null) {
            return LongStream.of(only);
        }
        // The mutations' seeds must pass without the mutation, or their failure would prove nothing.
        LongStream known = LongStream.concat(FINDERS.keySet().stream().mapToLong(seed -> seed), MutationTest.seeds());
        return LongStream.concat(LongStream.range(0, Integer.getInteger("sim.seeds", FIRST_SEEDS)), known);
    }

    @Test
    void nothingThatClientsWereToldTurnsOutWrong() {
        assertThat(OUTCOMES.size())
                .as("histories that ran to their end")
                .isEqualTo(seeds().distinct().count());
        assertThat(OUTCOMES.stream()
                        .filter(outcome -> outcome.violation() != null)
                        .limit(3)
                        .map(Report::of))
                .isEmpty();
        assertThat(OUTCOMES.stream().mapToInt(Simulation.Outcome::records).sum())
                .as("records that were written and read")
                .isGreaterThan(OUTCOMES.size() * 20);
    }

    @ParameterizedTest
    @EnumSource
    @DisabledIfSystemProperty(named = ONLY, matches = ".*")
    void someHistoryReaches(Situation situation) {
        assertThat(OUTCOMES.stream()
                        .flatMap(outcome -> outcome.reached().stream())
                        .distinct())
                .contains(situation);
    }

    @Test
    void aSeedReproducesItsHistoryExactly() {
        Simulation.Outcome once = OUTCOMES.getFirst();

        Simulation.Outcome again = Simulation.run(once.seed(), false);

        assertThat(again.journal()).isEqualTo(once.journal());
        assertThat(again.fingerprint()).isEqualTo(once.fingerprint());
    }
}
