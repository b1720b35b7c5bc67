package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.SimulatedTour.Fault;
import io.highwater.saga.engine.TourSaga.Tour;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Simulates `ForEach` steps on two instances over an unreliable network. The invariants are in [SimulatedTour].
/// `-Dsim.seed=` replays one random run, and `-Dsim.seeds=` sets the number of runs.
class ForEachSimulationTest {
    @Test
    void inRandomSchedulesEachElementTakesEffectOnceOrIsCompensatedOnce() {
        var only = Long.getLong("sim.seed");
        long first = only == null ? 1 : only;
        long last = only == null ? Long.getLong("sim.seeds", 600) : only;
        var ends = new HashSet<String>();
        var faults = EnumSet.noneOf(Fault.class);
        for (long seed = first; seed <= last; seed++) {
            try {
                var world = new SimulatedTour(
                        tourOf((int) (seed % 9)), (int) (1 + seed % 4), Chooser.random(seed), (int) (seed % 41));
                ends.add(world.run().reason());
                faults.addAll(world.faultsSeen());
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("replay with -Dsim.seed=" + seed, e);
            }
        }

        if (only == null) {
            assertThat(ends).contains("", "FULL", Failure.CANCELLED, Failure.TIMED_OUT);
            assertThat(faults).containsExactly(Fault.values());
        }
    }

    @Test
    @Tag("full")
    void soItDoesInEveryScheduleWithOneFault() {
        var all = new Chooser.Exhaustive();
        var ends = new HashSet<String>();
        do {
            ends.add(new SimulatedTour(tourOf(4), 2, all, 1).run().reason());
        } while (all.next());

        assertThat(ends).contains("", "FULL", Failure.CANCELLED);
    }

    private static Tour tourOf(int equalStays) {
        return new Tour(Collections.nCopies(equalStays, new TourSaga.Stay("Rome", "")));
    }
}
