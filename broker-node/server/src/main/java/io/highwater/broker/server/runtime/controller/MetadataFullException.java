package io.highwater.broker.server.runtime.controller;

/// Thrown when a controller operation would make a metadata table exceed its limit. Nothing was changed.
public final class MetadataFullException extends RuntimeException {
    MetadataFullException(String message) {
        super(message);
    }
}
