package io.highwater.relay.benchmarks;

import java.util.Map;

/// An outbox with its settings.
enum Contestant {
    HIGHWATER(Library.HIGHWATER, Map.of()),
    HIGHWATER_AT_LEAST_ONCE(Library.HIGHWATER, Map.of("highwater.relay.delivery", "at-least-once")),
    MODULITH(Library.MODULITH, Map.of()),
    /// What its manual offers against events that overtake each other.
    MODULITH_SERIALIZED(
            Library.MODULITH, Map.of("spring.modulith.events.externalization.serialize-externalization", "true")),
    DEBEZIUM_DEFAULTS(Library.DEBEZIUM, Map.of()),
    DEBEZIUM(Library.DEBEZIUM, tunedConnector("requested")),
    DEBEZIUM_EXACTLY_ONCE(Library.DEBEZIUM, tunedConnector("required"));

    /// In lower case, a profile of the application.
    enum Library {
        HIGHWATER,
        MODULITH,
        DEBEZIUM
    }

    final Library library;

    /// Of the part that sends: the relay, the application or the connector.
    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    final Map<String, String> settings;

    Contestant(Library library, Map<String, String> settings) {
        this.library = library;
        this.settings = settings;
    }

    /// By default the connector waits up to 500 ms for the log, and again for a full batch.
    private static Map<String, String> tunedConnector(String exactlyOnce) {
        return Map.of(
                "poll.interval.ms",
                "5",
                "producer.override.linger.ms",
                "0",
                "producer.override.batch.size",
                "131072",
                "extended.headers.enabled",
                "false",
                "statistics.metrics.enabled",
                "false",
                "exactly.once.support",
                exactlyOnce);
    }
}
