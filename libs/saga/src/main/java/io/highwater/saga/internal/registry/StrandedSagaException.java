package io.highwater.saga.internal.registry;

import io.highwater.saga.store.StoredSaga;

/// Thrown if this instance cannot run a saga, because its definition is missing or has changed.
public final class StrandedSagaException extends IllegalStateException {
    private final String origin;

    /// @param flaw describes the problem with the saga's version, and how to fix it
    public StrandedSagaException(StoredSaga saga, String flaw) {
        this("of %s version %s, %s".formatted(saga.type(), saga.version(), flaw));
    }

    private StrandedSagaException(String origin) {
        super("this is a saga " + origin);
        this.origin = origin;
    }

    /// Returns the message, reworded for `count` affected sagas.
    public String of(long count) {
        return "%s running %s %s".formatted(count, count == 1 ? "saga" : "sagas", origin);
    }
}
