package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs sagas against simulated participants over an unreliable network: all schedules with few faults, and random ones
/// with many. The invariants are in [SimulatedWorld]. `-Dsim.seed=` replays one random run, and `-Dsim.seeds=` sets the
/// number of runs. `-Dsim.faults=` sets the faults per exhaustive schedule, which is one fewer for parallel steps,
/// because they have many more schedules.
@ParameterizedClass
@ValueSource(ints = {1, 2, 3})
class SagaSimulationTest {
    private static final Timing SHORT = new Timing(
            Duration.ofSeconds(60),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(10), 2),
            new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(10), 2));

    private static final int MANY_FAULTS = 40;

    private final SagaDefinition<TripSaga.Trip> definition;
    private final int faults;
    private final Map<SagaStatus, Integer> ends = new EnumMap<>(SagaStatus.class);

    SagaSimulationTest(int version) {
        definition = List.of(TripSaga.definition(SHORT), TripSaga.parallel(SHORT), TripSaga.business(SHORT))
                .get(version - 1);
        faults = Integer.getInteger("sim.faults", 3) - (version > 1 ? 1 : 0);
    }

    @Test
    @Tag("full")
    void everyScheduleWithFewFaultsEndsCleanOrWithAnOperator() {
        var all = new Chooser.Exhaustive();
        do {
            play(new SimulatedWorld(definition, all, faults));
        } while (all.next());

        assertThat(ends).containsOnlyKeys(SagaStatus.COMPLETED, SagaStatus.REJECTED, SagaStatus.NEEDS_OPERATOR);
    }

    @Test
    void randomSchedulesWithManyFaultsEndCleanOrWithAnOperator() {
        random(false);

        assertThat(ends).containsOnlyKeys(SagaStatus.COMPLETED, SagaStatus.REJECTED, SagaStatus.NEEDS_OPERATOR);
    }

    @Test
    void operatorsMayMeddleAtAnyTime() {
        random(true);

        assertThat(ends).containsKeys(SagaStatus.COMPLETED, SagaStatus.REJECTED, SagaStatus.SUSPENDED);
    }

    private void random(boolean operators) {
        var only = Long.getLong("sim.seed");
        long first = only == null ? 1 : only;
        long last = only == null ? Long.getLong("sim.seeds", 600) : only;
        for (long seed = first; seed <= last; seed++) {
            try {
                var world = new SimulatedWorld(definition, Chooser.random(seed), MANY_FAULTS);
                world.run(operators);
                ends.merge(world.status(), 1, Integer::sum);
                world.heal();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("replay with -Dsim.seed=" + seed, e);
            }
        }
    }

    private void play(SimulatedWorld world) {
        world.run(false);
        ends.merge(world.status(), 1, Integer::sum);
    }
}
