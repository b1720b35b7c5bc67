package io.highwater.broker.server.store;

import org.jspecify.annotations.Nullable;

/// The object store did not do what was asked. The message is one line that says what to do, without credentials.
public class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StoreException(String message) {
        super(message);
    }

    StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
