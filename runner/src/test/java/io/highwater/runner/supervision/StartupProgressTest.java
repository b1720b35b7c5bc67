package io.highwater.runner.supervision;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StartupProgressTest {
    private final StartupProgress progress = new StartupProgress(List.of("a", "b", "c"), 2, ofSeconds(60), at(0));

    @Test
    void theNextProcessStartsWhenOneIsHealthy() {
        assertThat(progress.takeDue(at(0))).containsExactly("a", "b");
        assertThat(progress.takeDue(at(1))).isEmpty();

        progress.healthy("b", at(2));

        assertThat(progress.takeDue(at(2))).containsExactly("c");
    }

    @Test
    void aProcessThatOnlyWaitsMakesRoomForTheNext() {
        progress.takeDue(at(0));

        progress.measured("a", ofMillis(20), 0, at(2));

        assertThat(progress.takeDue(at(2))).containsExactly("c");
    }

    @Test
    void aProcessWithATenthOfACoreIsWaitedForFarBeyondThePatience() {
        onlyTheFirstIsLeft();

        for (int second = 2; second <= 600; second += 2) {
            progress.measured("a", ofMillis(100L * second), 0, at(second));
            assertThat(progress.standsStill(at(second))).isFalse();
        }
    }

    @Test
    void theStartStandsStillWhenNothingHasWorkedForThePatience() {
        onlyTheFirstIsLeft();
        progress.measured("a", ofSeconds(8), 0, at(10));

        progress.measured("a", ofSeconds(9), 0, at(69));

        assertThat(progress.standsStill(at(69))).isFalse();
        assertThat(progress.standsStill(at(71))).isTrue();
    }

    @Test
    void aProcessThatEndsAgainAndAgainMakesNoProgress() {
        onlyTheFirstIsLeft();

        progress.measured("a", ofSeconds(50), 3, at(61));

        assertThat(progress.standsStill(at(61))).isTrue();
    }

    @Test
    void aProcessThatSpinsMakesNoProgressForEver() {
        onlyTheFirstIsLeft();

        for (int second = 2; second <= 250; second += 2) {
            progress.measured("a", ofSeconds(second), 0, at(second));
        }

        assertThat(progress.standsStill(at(250))).isTrue();
    }

    private void onlyTheFirstIsLeft() {
        progress.takeDue(at(0));
        progress.healthy("b", at(0));
        progress.takeDue(at(0));
        progress.healthy("c", at(0));
    }

    private static long at(int second) {
        return ofSeconds(second).toNanos();
    }
}
