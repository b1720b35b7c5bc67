package io.highwater.listeners.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListenerMonitorTest {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private boolean healthy = true;
    private boolean recovers;
    private boolean refuses;
    private int restarts;

    private final InstantSource time = () -> now;
    private final ListenerMonitor listeners = new ListenerMonitor(
            List.of(new ListenerMonitor.Listener("payment-service", () -> healthy, this::restart)),
            time.withZone(ZoneOffset.UTC));

    private void restart() {
        restarts++;
        if (refuses) {
            throw new IllegalStateException("no consumer", new IllegalArgumentException("the heartbeat is too slow"));
        }
        healthy = recovers;
    }

    @Test
    void aRunningListenerIsLeftAlone() {
        listeners.startStopped();

        assertThat(restarts).isZero();
        assertThat(listeners.stopped()).isEmpty();
    }

    @Test
    void aStoppedListenerIsNamedAndStartedAgain() {
        healthy = false;
        recovers = true;
        assertThat(listeners.stopped()).containsOnlyKeys("payment-service");

        listeners.startStopped();

        assertThat(restarts).isEqualTo(1);
        assertThat(listeners.stopped()).isEmpty();
    }

    @Test
    void oneThatCannotStartIsNamedWithTheReasonAndTriedAgain() {
        refuses = true;
        listeners.start();
        assertThat(listeners.stopped()).containsEntry("payment-service", "cannot start: the heartbeat is too slow");

        refuses = false;
        recovers = true;
        passSeconds(1);

        assertThat(listeners.stopped()).isEmpty();
    }

    @Test
    void oneThatKeepsStoppingIsStartedEverMoreSeldom() {
        healthy = false;

        passSeconds(600);

        // Restarts happen after 0, 1, 3, 7, 15, 31 and 63 seconds, and each minute from then on.
        assertThat(restarts).isEqualTo(7 + 8);
    }

    @Test
    void oneThatRanForAWhileIsStartedAtOnceAgain() {
        healthy = false;
        passSeconds(60);
        healthy = true;
        passSeconds(300);
        restarts = 0;
        healthy = false;

        passSeconds(2);

        assertThat(restarts).isEqualTo(2);
    }

    private void passSeconds(int seconds) {
        for (var i = 0; i < seconds; i++) {
            listeners.startStopped();
            now = now.plus(Duration.ofSeconds(1));
        }
    }
}
