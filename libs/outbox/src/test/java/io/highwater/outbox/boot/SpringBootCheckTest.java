package io.highwater.outbox.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpringBootCheckTest {
    @ParameterizedTest
    @ValueSource(strings = {"3.5.7", "4.0.3", "5.0.0-M1"})
    void anotherSpringBootIsOneSentence(String version) {
        var thrown = catchThrowable(() -> SpringBootCheck.require(version));

        assertThat(new SetupFailureAnalyzer()
                        .analyze(new IllegalStateException(thrown))
                        .getDescription())
                .isEqualTo(
                        "Highwater's libraries need Spring Boot 4.1 or a later 4.x, but this application has Spring Boot %s.",
                        version);
    }
}
