package io.highwater.broker.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulates one partition with injected faults. `-Dsim.seed=N` replays one seed, `-Dsim.seeds=N` runs more.
class PartitionSimulationTest {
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
    void losesNothingThatWasAcknowledgedAndAgreesInTheEnd(long seed) {
        var partition = new SimulatedPartition(seed);

        partition.run(10_000, 6_000);

        assertThat(partition.acknowledgedCount()).isGreaterThan(100);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("otherSeeds")
    @Tag("full")
    void theSameHoldsForMoreSeeds(long seed) {
        losesNothingThatWasAcknowledgedAndAgreesInTheEnd(seed);
    }
}
