package io.highwater.catalog;

/// Thrown when the service catalog is unreadable or invalid. The message names the file and the remedy.
public final class ServiceCatalogException extends RuntimeException {
    ServiceCatalogException(String message) {
        super(message);
    }
}
