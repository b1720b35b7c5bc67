package io.highwater.broker.server.runtime.controller;

/// A decision would make a table of the metadata larger than its limit. Nothing was changed.
public final class MetadataFullException extends RuntimeException {
    MetadataFullException(String message) {
        super(message);
    }
}
