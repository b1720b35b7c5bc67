package io.highwater.broker.simulation;

import java.util.List;

/// The client activity of a run, and its checks.
interface Workload {
    /// Sets up the cluster before any fault is injected, on a fiber.
    default void prepare() {}

    /// Starts the clients, which run until the simulation is ending.
    void begin();

    /// Waits for the clients and reads the logs in full, on a fiber. All faults are repaired by then.
    void audit();

    /// Returns the number of records written and read.
    int records();

    /// Returns the committed values that the audit found.
    List<String> values();
}
