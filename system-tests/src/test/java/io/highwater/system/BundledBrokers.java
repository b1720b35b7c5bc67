package io.highwater.system;

import java.util.Map;

/// Highwater's own, three of them as usual: processes of the platform.
record BundledBrokers() implements Cluster {
    @Override
    public String name() {
        return "three bundled brokers";
    }

    @Override
    public Map<String, String> environment() {
        // Also where the other tests run on a given cluster.
        return Map.of("HIGHWATER_BOOTSTRAP_SERVERS", "");
    }
}
