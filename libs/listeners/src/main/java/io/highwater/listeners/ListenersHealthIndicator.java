package io.highwater.listeners;

import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.listeners.internal.poll.QueueingConsumerFactory;
import io.highwater.listeners.internal.redrive.DeadLetterCleanup;
import io.highwater.listeners.internal.redrive.Redrives;
import io.highwater.listeners.internal.topic.DeadLetterRetention;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/// Reports `DOWN` while a listener is stopped or hangs, so that the application serves requests but consumes nothing.
/// Reports `WAITING` while a server is down, a handler is slow, a partition is stalled or paused for retries, a read
/// model is replayed or needs an operator, or an ACL for dead letters is missing; that status does not affect the
/// application's overall health. The indicator is not part of readiness.
record ListenersHealthIndicator(
        Subscriptions subscriptions,
        QueueingConsumerFactory.Context consumers,
        DeadLetterRetention retention,
        Redrives redrives,
        DeadLetterCleanup cleanup)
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
                        subscriptions.outages().waitingFor().stream().toList(),
                        consumers.active().waitingFor(),
                        consumers.timeout().slow(),
                        consumers.stalls().waitingFor(),
                        consumers.readModels().waitingFor(),
                        retention.waitingFor(),
                        redrives.waitingFor().stream().toList(),
                        cleanup.waitingFor().stream().toList())
                .flatMap(List::stream)
                .toList();
        var health = awaited.isEmpty() ? Health.up() : Health.status(WAITING).withDetail("waitingFor", awaited);
        var chosen = retention.chosen();
        if (!chosen.isEmpty()) {
            health.withDetail("expiringDeadLetters", chosen);
        }
        var abandoned = consumers.timeout().abandoned();
        return (abandoned.isEmpty() ? health : health.withDetail("abandonedThreads", abandoned)).build();
    }
}
