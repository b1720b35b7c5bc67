package io.highwater.listeners.internal.adapter;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

/// Hides a message's observation from spring-kafka's adapter, which would stop it when the method returns instead of
/// after the commit. `ObservationRegistry.NOOP` would still reveal it.
final class EmptyObservationRegistry implements ObservationRegistry {
    @Override
    public @Nullable Observation getCurrentObservation() {
        return null;
    }

    @Override
    public Observation.@Nullable Scope getCurrentObservationScope() {
        return null;
    }

    @Override
    public void setCurrentObservationScope(Observation.@Nullable Scope scope) {}

    @Override
    public ObservationConfig observationConfig() {
        return NOOP.observationConfig();
    }
}
