package io.highwater.saga.internal.execution;

import io.highwater.saga.engine.Leg;
import io.highwater.saga.store.StoredSaga;

/// Identifies the action or the compensation of a local step, in all sagas of a type.
public record LocalStepKey(String sagaType, Leg leg, String step) {
    /// That which this saga awaits.
    public static LocalStepKey of(StoredSaga saga) {
        var awaited = saga.state().awaiting().getFirst();
        return new LocalStepKey(saga.type(), awaited.leg(), awaited.step());
    }

    /// `the local step invoice of trip`
    @Override
    public String toString() {
        return "the local %s %s of %s".formatted(leg == Leg.ACTION ? "step" : "compensation", step, sagaType);
    }
}
