package io.highwater.testkit.bridge;

import java.util.Map;

/// Starts brokers in the isolating class loader.
public interface Launcher {
    /// Returns when clients can use the broker.
    RunningBroker start(Map<String, String> settings);
}
