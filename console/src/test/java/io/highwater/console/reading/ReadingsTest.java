package io.highwater.console.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadingsTest {
    private final Readings readings = new Readings();

    @Test
    void pagesThatAskAtTheSameTimeShareOneRead() {
        var answer = new CompletableFuture<String>();
        readings.start(answer::join, "topic", 1);
        var same = readings.start(() -> "second", "topic", 1);
        var other = readings.start(() -> "other", "topic", 2);

        answer.complete("first");

        assertThat(same.content()).isEqualTo("first");
        assertThat(other.content()).isEqualTo("other");
    }

    @Test
    void aSourceThatIsDownFailsItsSectionAndAMissingSubjectItsPage() {
        assertThat(failing(ProblemException.unavailable("down")).required().problem())
                .isEqualTo("down");
        assertThatThrownBy(failing(ProblemException.missing("unknown"))::required)
                .hasMessage("unknown");
    }

    private Reading<String> failing(ProblemException problem) {
        return readings.start(
                () -> {
                    throw problem;
                },
                problem);
    }
}
