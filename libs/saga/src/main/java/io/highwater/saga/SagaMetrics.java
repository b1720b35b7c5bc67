package io.highwater.saga;

import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.internal.execution.DecisionPublisher;
import io.highwater.saga.store.SagaViews;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/// Publishes the saga metrics. The gauges `saga.active{state}` and `saga.oldest.age{state}` (seconds) cover the sagas
/// that have not ended. The counter `saga.events{type,what}` counts timeline entries. The gauge `saga.deadline.delay`
/// is the number of seconds by which the oldest deadline is overdue.
final class SagaMetrics implements DecisionPublisher.Counter {
    private final SagaViews views;
    private final MeterRegistry meters;
    private final Clock clock;
    private volatile Map<SagaStatus, SagaViews.Load> load = Map.of();

    SagaMetrics(SagaViews views, MeterRegistry meters, Clock clock) {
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

    /// Reloads the values of the gauges from the database.
    void refresh() {
        load = views.load();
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
        return Optional.ofNullable(load.get(state));
    }

    private long ageSeconds(SagaViews.Load sagas) {
        return Duration.between(sagas.oldest(), clock.instant()).toSeconds();
    }
}
