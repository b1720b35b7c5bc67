package io.highwater.saga.internal.registry;

import io.highwater.saga.store.StoredSaga;

/// A saga cannot go on in this application, because its definition is gone or has changed.
public final class StrandedSagaException extends IllegalStateException {
    private final String origin;

    /// @param flaw what is wrong with the saga's version, and what to do
    public StrandedSagaException(StoredSaga saga, String flaw) {
        this("of %s version %s, %s".formatted(saga.type(), saga.version(), flaw));
    }

    private StrandedSagaException(String origin) {
        super("this is a saga " + origin);
        this.origin = origin;
    }

    /// The same for so many sagas.
    public String of(long count) {
        return "%s running %s %s".formatted(count, count == 1 ? "saga" : "sagas", origin);
    }
}
