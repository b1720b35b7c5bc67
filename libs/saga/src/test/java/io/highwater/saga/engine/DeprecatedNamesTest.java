package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class DeprecatedNamesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void patienceWaitsAndRefusesAsARetryPolicyDoes() {
        assertThat(patience(3).wait(3)).isEqualTo(Duration.ofSeconds(4));
        assertThat(patience(3).total()).isEqualTo(Duration.ofSeconds(7));
        assertThatIllegalArgumentException().isThrownBy(() -> patience(0));
    }

    @Test
    void bothNamesMakeTheSameTiming() {
        assertThat(new Timing(MINUTE, patience(1), patience(2))).isEqualTo(new Timing(MINUTE, policy(1), policy(2)));
        assertThat(new Timing(MINUTE, patience(1), patience(2), Map.of("seat", patience(3))))
                .isEqualTo(new Timing(MINUTE, policy(1), policy(2), Map.of("seat", policy(3))));
    }

    @Test
    void sideBySideMakesOneStage() {
        var definition = SagaDefinition.of("trip", 1, String.class)
                .sideBySide(Step.waitFor("short", SECOND), Step.waitFor("long", MINUTE))
                .build();

        assertThat(definition.stages()).hasSize(1);
        assertThat(definition.steps()).extracting(Step::name).containsExactly("short", "long");
    }

    @Test
    void orGoOnContinuesOnTimeout() {
        assertThat(Step.waitFor("approval", String.class, MINUTE).orGoOn().continuesOnTimeout())
                .isTrue();
    }

    private static Patience patience(int attempts) {
        return new Patience(SECOND, MINUTE, attempts);
    }

    private static RetryPolicy policy(int attempts) {
        return new RetryPolicy(SECOND, MINUTE, attempts);
    }
}
