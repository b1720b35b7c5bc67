package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimingTest {
    private static final RetryPolicy ONCE = new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 1);

    @Test
    void otherPoliciesKeepTheDefaultDeadline() {
        var timing =
                Timing.DEFAULT.withPolicies(ONCE, ONCE).withStep("seat", ONCE).withStep("room", ONCE);

        assertThat(timing)
                .isEqualTo(
                        new Timing(Timing.DEFAULT.deadline(), ONCE, ONCE, Map.of("seat", ONCE, "room", ONCE), false));
    }

    @Test
    void aDeadlineThatIsSetIsStrictEvenIfItEqualsTheDefault() {
        var set = new Timing(Duration.ofMinutes(5), ONCE, ONCE);

        assertThat(set.withStep("seat", ONCE).withPolicies(ONCE, ONCE).isDeadlineStrict())
                .isTrue();
    }
}
