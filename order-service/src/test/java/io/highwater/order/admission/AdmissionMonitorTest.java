package io.highwater.order.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class AdmissionMonitorTest {
    private Instant now = Instant.EPOCH;
    private final AdmissionMonitor monitor = new AdmissionMonitor(new SimpleMeterRegistry(), () -> now);

    @Test
    void anOverloadIsToldOnceAndEndsAfterAQuietPeriod(CapturedOutput log) {
        for (int i = 0; i < 3; i++) {
            monitor.add("too many");
            now = now.plus(AdmissionMonitor.QUIET_PERIOD).minusMillis(1);
            monitor.endIfQuiet();
        }
        assertThat(monitor.health().getStatus().getCode()).isEqualTo("REFUSING");

        now = now.plusMillis(1);
        monitor.endIfQuiet();
        monitor.endIfQuiet();

        assertThat(monitor.health().getStatus()).isEqualTo(Status.UP);
        assertThat(log)
                .containsOnlyOnce("begins to refuse")
                .containsOnlyOnce("again")
                .contains("has refused 3");
    }
}
