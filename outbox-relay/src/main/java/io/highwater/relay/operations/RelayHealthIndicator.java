package io.highwater.relay.operations;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.Relays;
import io.highwater.relay.source.SourceStatus;
import java.util.LinkedHashMap;
import java.util.Objects;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/// Reports each source's state and delivery guarantee. The status is `UP` while every source is streamed by this or
/// another relay, and `DOWN`, with the reason, while one is paused, waiting or backing off.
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
        for (var entry : relays.statuses().entrySet()) {
            var status = entry.getValue();
            flowing &= status.isStreaming() || status.link() == BlockedComponent.STANDBY;
            details.put(entry.getKey(), describe(status));
        }
        return (flowing ? Health.up() : Health.down()).withDetails(details).build();
    }

    private static String describe(SourceStatus status) {
        if (status.waiting() != null) {
            return "STREAMING, waits: " + status.waiting();
        }
        var state = "%s, %s".formatted(status.state(), Objects.toString(status.delivery(), "UNDECIDED"));
        return status.detail() == null ? state : state + ": " + status.detail();
    }
}
