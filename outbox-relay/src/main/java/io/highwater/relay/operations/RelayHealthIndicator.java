package io.highwater.relay.operations;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.supervision.Relays;
import java.util.LinkedHashMap;
import java.util.Objects;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/// Reports each source's state and delivery guarantee. The status is `UP` while every source is streamed by this or
/// another relay, and `DOWN`, with the reason, while one cannot stream. It is `WAITING`, which does not affect the
/// overall status, while a source is paused or holds rows: a restart would not help, and must not hang on it.
@Component
public class RelayHealthIndicator implements HealthIndicator {
    private final Relays relays;

    RelayHealthIndicator(Relays relays) {
        this.relays = relays;
    }

    @Override
    public Health health() {
        var details = new LinkedHashMap<String, Object>();
        var flowing = true;
        var waiting = false;
        for (var entry : relays.statuses().entrySet()) {
            var status = entry.getValue();
            var isPaused = status.link() == BlockedComponent.SOURCE;
            flowing &= status.isStreaming() || isPaused || status.link() == BlockedComponent.STANDBY;
            waiting |= isPaused || status.link() == BlockedComponent.TOPIC;
            details.put(entry.getKey(), describe(status));
        }
        var working = waiting ? Health.status("WAITING") : Health.up();
        return (flowing ? working : Health.down()).withDetails(details).build();
    }

    private static String describe(SourceStatus status) {
        if (status.waiting() != null) {
            return "STREAMING, waits: " + status.waiting();
        }
        var state = "%s, %s".formatted(status.state(), Objects.toString(status.delivery(), "UNDECIDED"));
        return status.detail() == null ? state : state + ": " + status.detail();
    }
}
