package io.highwater.runner.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.runner.PlatformException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PersistenceTest {
    @Test
    void aQuestionIsAskedUntilThereIsAnAnswer() throws InterruptedException {
        var persistence = new Persistence(Duration.ofMinutes(1));
        var asked = new AtomicInteger();

        int answer = persistence.ask(() -> {
            if (asked.incrementAndGet() < 3) {
                throw new PlatformException("down");
            }
            return 42;
        });

        assertThat(answer).isEqualTo(42);
        assertThat(persistence.unanswered()).isEqualTo(2);
    }

    @Test
    void theEndOfPatienceSaysWhatWasWrong() {
        var persistence = new Persistence(Duration.ZERO);

        assertThatThrownBy(() -> persistence.ask(() -> {
                    throw new PlatformException("down");
                }))
                .isInstanceOf(PlatformException.class)
                .hasMessage("down");
    }

    @Test
    void aRefusalIsAnAnswer() {
        var persistence = new Persistence(Duration.ofMinutes(1));

        assertThatThrownBy(() -> persistence.ask(() -> {
                    throw new DemoException("no such thing");
                }))
                .isInstanceOf(DemoException.class);
        assertThat(persistence.unanswered()).isZero();
    }
}
