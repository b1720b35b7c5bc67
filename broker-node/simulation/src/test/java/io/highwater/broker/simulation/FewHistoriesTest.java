package io.highwater.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a few seeds of each workload in every build. [ClusterSimulationTest] runs many more.
class FewHistoriesTest {
    @ParameterizedTest
    @ValueSource(longs = {40, 41, 42, 43, 50})
    void nothingThatClientsWereToldTurnsOutWrong(long seed) {
        Simulation.Outcome outcome = Simulation.run(seed, false);

        assertThat(outcome.violation()).as(() -> Report.of(outcome)).isNull();
        assertThat(outcome.records()).as("records that were written and read").isPositive();
    }
}
