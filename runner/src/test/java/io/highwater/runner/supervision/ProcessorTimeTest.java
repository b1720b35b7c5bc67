package io.highwater.runner.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProcessorTimeTest {
    @Test
    void theTimesThatMacOsPrintsAreAddedUp() {
        assertThat(ProcessorTime.sum("  0:01.25\n125:00,50\n"))
                .isEqualTo(Duration.ofMinutes(125).plusMillis(1_750));
    }

    @Test
    void thisSystemTellsIt() {
        assertThat(ProcessorTime.of(ProcessHandle.current())).isPositive();
    }
}
