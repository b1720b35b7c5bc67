package io.highwater.saga.internal.deadline;

import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.listeners.internal.position.GroupProgress;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/// Measures the lag of the sagas' consumer group, for the tenants of one database. The lag is 0 if the sagas read no
/// topic.
public record SagaConsumerGroup(
        String name, Set<String> topics, Subscriptions subscriptions, GroupProgress progress, TenantDatabase database)
        implements DeadlineWatermark.Group {
    @Override
    public Optional<Instant> listeningSince() {
        return topics.isEmpty() ? Optional.of(Instant.MIN) : subscriptions.listeningSince(name);
    }

    @Override
    public LongSupplier markEnds() {
        if (topics.isEmpty()) {
            return () -> 0;
        }
        var ends = progress.ends(topics);
        return () -> progress.lag(name, ends, database.tenants());
    }
}
