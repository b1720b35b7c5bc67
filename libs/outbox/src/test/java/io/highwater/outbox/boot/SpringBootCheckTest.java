package io.highwater.outbox.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;

class SpringBootCheckTest {
    @Test
    void anOlderSpringBootIsOneSentence() {
        var thrown = catchThrowable(() -> SpringBootCheck.require("3.5.7"));

        assertThat(new SetupFailureAnalyzer()
                        .analyze(new IllegalStateException(thrown))
                        .getDescription())
                .isEqualTo("Highwater's libraries need Spring Boot 4, but this application has Spring Boot 3.5.7.");
    }
}
