package io.highwater.relay.benchmarks;

import java.util.Map;

/// An outbox implementation and its settings.
enum Contestant {
    HIGHWATER(Library.HIGHWATER, Map.of()),
    /// The relay reaches PostgreSQL over TLS, as it does a hosted one.
    HIGHWATER_TLS(Library.HIGHWATER, Map.of()),
    HIGHWATER_AT_LEAST_ONCE(Library.HIGHWATER, Map.of("highwater.relay.delivery", "at-least-once")),
    MODULITH(Library.MODULITH, Map.of()),
    /// Uses the setting that Spring Modulith's manual recommends against reordered events.
    MODULITH_SERIALIZED(
            Library.MODULITH, Map.of("spring.modulith.events.externalization.serialize-externalization", "true")),
    DEBEZIUM_DEFAULTS(Library.DEBEZIUM, Map.of()),
    DEBEZIUM(Library.DEBEZIUM, tunedConnector("requested")),
    DEBEZIUM_EXACTLY_ONCE(Library.DEBEZIUM, tunedConnector("required"));

    /// The outbox library. Its name in lower case is a Spring profile of the application.
    enum Library {
        HIGHWATER,
        MODULITH,
        DEBEZIUM
    }

    final Library library;

    /// Settings of the sending process: the relay, the application or the connector.
    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    final Map<String, String> settings;

    Contestant(Library library, Map<String, String> settings) {
        this.library = library;
        this.settings = settings;
    }

    /// Returns low-latency settings. By default the connector waits up to 500 ms for the WAL, and again for a
    /// batch.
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
