package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.server.store.StoreException;

/// An object that a manifest names is missing, or an object is not what was written. Trying again does not help.
final class DamagedObjectException extends StoreException {
    private static final long serialVersionUID = 1;

    DamagedObjectException(String message) {
        super(message);
    }
}
