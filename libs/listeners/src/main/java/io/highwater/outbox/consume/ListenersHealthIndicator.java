package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.failure.DependencyOutages;
import io.highwater.outbox.consume.internal.lifecycle.Subscriptions;
import io.highwater.outbox.consume.internal.transaction.HandlerTimeout;
import io.highwater.outbox.internal.outage.OutageLog;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/// Reports `DOWN` while a listener is stopped or hangs, so that the application serves requests but consumes nothing.
/// Reports `WAITING` while a server is down, a handler is slow, or a partition is stalled or paused for retries; that
/// status does not affect the application's overall health. The indicator is not part of readiness.
///
/// @param outages the outage logs of the servers that the listeners depend on
record ListenersHealthIndicator(
        Subscriptions subscriptions,
        HandlerTimeout timeout,
        List<OutageLog> outages,
        DependencyOutages otherServers,
        ConsumerDecorators consumers)
        implements HealthIndicator {
    private static final Status WAITING = new Status("WAITING");

    @Override
    public Health health() {
        var stopped = subscriptions.faults();
        if (!stopped.isEmpty()) {
            return Health.down()
                    .withDetail("stopped", List.copyOf(stopped.keySet()))
                    .withDetail("reasons", stopped)
                    .build();
        }
        var awaited = Stream.of(
                        outages.stream().flatMap(outage -> outage.waitingFor().stream()),
                        otherServers.waitingFor().stream(),
                        timeout.slow().stream(),
                        consumers.retries().waitingFor().stream(),
                        consumers.stalls().waitingFor().stream())
                .flatMap(Function.identity())
                .toList();
        return awaited.isEmpty()
                ? Health.up().build()
                : Health.status(WAITING).withDetail("waitingFor", awaited).build();
    }
}
