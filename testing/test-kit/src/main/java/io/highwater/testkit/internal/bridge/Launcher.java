package io.highwater.testkit.internal.bridge;

import java.util.Map;

/// Starts brokers in the isolating class loader.
public interface Launcher {
    /// Starts a broker, and returns when clients can use it.
    RunningBroker start(Map<String, String> settings);
}
