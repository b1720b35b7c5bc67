package io.highwater.runner.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.chaos.ProcessFault.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultScheduleTest {
    private static final List<String> PROCESSES =
            List.of("postgres", "redis", "broker", "order-service", "outbox-relay");
    private static final int ROUND = 10;

    @Test
    void theSameSeedDoesTheSameAgain() {
        assertThat(first(100, 7, 600)).isEqualTo(first(100, 7, 600)).isNotEqualTo(first(100, 8, 600));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 45, 600})
    void inTheTimeGivenEveryProcessIsKilledAndSomeAreRestartedOrPaused(int seconds) {
        for (var seed = 0; seed < 1_000; seed++) {
            var round = first(ROUND, seed, seconds);

            assertThat(round)
                    .filteredOn(each -> each.kind() == Kind.KILL)
                    .extracting(ProcessFault::process)
                    .containsExactlyInAnyOrderElementsOf(PROCESSES);
            assertThat(round)
                    .extracting(ProcessFault::kind)
                    .startsWith(Kind.OUTAGE)
                    .contains(Kind.RESTART, Kind.PAUSE);
            assertThat(round.getLast().at()).isLessThan(Duration.ofSeconds(seconds));
        }
    }

    @Test
    void aShortTimeHasOneRound() {
        for (var seed = 0; seed < 1_000; seed++) {
            assertThat(first(ROUND + 1, seed, 42).getLast().at()).isGreaterThanOrEqualTo(Duration.ofSeconds(42));
        }
    }

    @Test
    void theyComeOneAfterTheOther() {
        assertThat(first(100, 7, 600)).extracting(ProcessFault::at).isSorted();
    }

    @Test
    void onlyAPausedProcessStandsStill() {
        assertThat(first(100, 7, 600))
                .allSatisfy(each -> assertThat(each.pause().isPositive()).isEqualTo(each.kind() == Kind.PAUSE));
    }

    private static List<ProcessFault> first(int count, long seed, int seconds) {
        var schedule = new FaultSchedule(PROCESSES, List.of("order-service"), seed, Duration.ofSeconds(seconds));
        return Stream.generate(schedule::next).limit(count).toList();
    }
}
