package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.server.store.StoreException;

/// Thrown when an object is corrupt, or is missing although a manifest lists it. A retry does not help.
final class DamagedObjectException extends StoreException {
    private static final long serialVersionUID = 1;

    DamagedObjectException(String message) {
        super(message);
    }
}
