package io.highwater.saga;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.internal.execution.DecisionPublisher;
import io.highwater.saga.store.SagaViews;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Publishes the saga metrics. The gauges `saga.active{state}` and `saga.oldest.age{state}` (seconds) cover the sagas
/// that have not ended. The counter `saga.events{type,what}` counts timeline entries. The gauge `saga.deadline.delay`
/// is the number of seconds by which the oldest deadline is overdue.
final class SagaMetrics implements DecisionPublisher.Counter {
    private final SagaViews views;
    private final MeterRegistry meters;
    private final Clock clock;
    private final Tenancy tenancy;
    private final Map<TenantDatabase, Map<SagaStatus, SagaViews.Load>> loads = new ConcurrentHashMap<>();

    SagaMetrics(SagaViews views, MeterRegistry meters, Tenancy tenancy, Clock clock) {
        this.tenancy = tenancy;
        this.views = views;
        this.meters = meters;
        this.clock = clock;
        Arrays.stream(SagaStatus.values()).filter(state -> !state.isFinal()).forEach(this::register);
    }

    @Override
    public void count(String type, TimelineEntry.What what) {
        meters.counter("saga.events", "type", type, "what", what.name()).increment();
    }

    void watch(DueSagas dueSagas) {
        Gauge.builder("saga.deadline.delay", () -> dueSagas.delay().toSeconds())
                .baseUnit("seconds")
                .description("time since the oldest deadline passed that has not fired")
                .register(meters);
    }

    /// Reloads the values of the gauges from a database.
    void refresh(TenantDatabase database) {
        loads.put(database, database.call(views::loadOfDatabase));
        loads.keySet().retainAll(Set.copyOf(tenancy.databases()));
    }

    private void register(SagaStatus state) {
        Gauge.builder("saga.active", () -> of(state).map(SagaViews.Load::count).orElse(0L))
                .tag("state", state.name())
                .description("sagas that have not ended")
                .register(meters);
        Gauge.builder("saga.oldest.age", () -> of(state).map(this::ageSeconds).orElse(0L))
                .tag("state", state.name())
                .baseUnit("seconds")
                .description("time since the oldest of them started")
                .register(meters);
    }

    private Optional<SagaViews.Load> of(SagaStatus state) {
        return loads.values().stream()
                .flatMap(load -> Stream.ofNullable(load.get(state)))
                .reduce((one, other) -> new SagaViews.Load(
                        one.count() + other.count(), Collections.min(List.of(one.oldest(), other.oldest()))));
    }

    private long ageSeconds(SagaViews.Load sagas) {
        return Duration.between(sagas.oldest(), clock.instant()).toSeconds();
    }
}
