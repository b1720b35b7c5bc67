package io.highwater.system;

import java.util.Map;

/// The default cluster of three Highwater brokers, which run as processes of the platform.
record BundledBrokers() implements Cluster {
    @Override
    public String name() {
        return "three bundled brokers";
    }

    @Override
    public Map<String, String> environment() {
        // Overrides an external cluster that the other tests may use.
        return Map.of("HIGHWATER_BOOTSTRAP_SERVERS", "");
    }
}
