package io.highwater.catalog;

/// The list of services cannot be used. The message names the file and says what to correct.
public final class ServiceCatalogException extends RuntimeException {
    ServiceCatalogException(String message) {
        super(message);
    }
}
