package io.highwater.broker.core.controller.image;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// The client quota types, with their config keys.
public enum QuotaKey {
    /// Bytes per second that a client produces.
    PRODUCER_BYTE_RATE("producer_byte_rate", Long.MAX_VALUE, true),
    /// Bytes per second that a client fetches.
    CONSUMER_BYTE_RATE("consumer_byte_rate", Long.MAX_VALUE, true),
    /// Share of one thread that a client's requests use, in percent.
    REQUEST_PERCENTAGE("request_percentage", Double.MAX_VALUE, false),
    /// Partitions per second that a client creates and deletes.
    CONTROLLER_MUTATION_RATE("controller_mutation_rate", Double.MAX_VALUE, false),
    /// Connections per second from one address.
    CONNECTION_CREATION_RATE("connection_creation_rate", Integer.MAX_VALUE, true);

    private final String configName;
    private final double max;
    private final boolean whole;

    QuotaKey(String configName, double max, boolean whole) {
        this.configName = configName;
        this.max = max;
        this.whole = whole;
    }

    public static Optional<QuotaKey> named(String configName) {
        return Arrays.stream(values())
                .filter(key -> key.configName.equals(configName))
                .findFirst();
    }

    /// Returns the comma-separated names of the keys for IP addresses, or of the keys for users and client ids.
    public static String names(boolean forAddresses) {
        return Arrays.stream(values())
                .filter(key -> key.isForAddresses() == forAddresses)
                .map(QuotaKey::configName)
                .collect(Collectors.joining(", "));
    }

    /// Returns the key's name in requests and records.
    public String configName() {
        return configName;
    }

    /// Whether the key applies to IP addresses rather than to users and client ids.
    public boolean isForAddresses() {
        return this == CONNECTION_CREATION_RATE;
    }

    /// Returns why a value is invalid, or empty if it is valid.
    public Optional<String> violation(double value) {
        if (!(value > 0)) {
            return Optional.of("Quota %s must be greater than 0".formatted(configName));
        }
        if (value > max || Double.isInfinite(value)) {
            return Optional.of("Quota %s must not be greater than %s".formatted(configName, maxText()));
        }
        return whole && Math.abs(value % 1.0) > 1e-6
                ? Optional.of("Quota %s cannot be a fractional value".formatted(configName))
                : Optional.empty();
    }

    private String maxText() {
        return whole ? Long.toString((long) max) : Double.toString(max);
    }
}
