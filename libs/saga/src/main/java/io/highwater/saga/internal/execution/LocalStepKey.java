package io.highwater.saga.internal.execution;

import io.highwater.saga.engine.Leg;
import io.highwater.saga.store.StoredSaga;

/// Identifies the action or the compensation of a local step, in all sagas of a type.
public record LocalStepKey(String sagaType, Leg leg, String step) {
    /// Returns the key of the local step that this saga awaits.
    public static LocalStepKey of(StoredSaga saga) {
        var awaited = saga.state().awaiting().getFirst();
        return new LocalStepKey(saga.type(), awaited.leg(), awaited.step());
    }

    /// Returns a string such as `the local step invoice of trip`.
    @Override
    public String toString() {
        return "the local %s %s of %s".formatted(leg == Leg.ACTION ? "step" : "compensation", step, sagaType);
    }
}
