package io.highwater.broker.simulation;

import java.util.List;

/// The client activity of a run, and its checks.
interface Workload {
    /// Sets the cluster up, on a fiber, before anything breaks.
    default void prepare() {}

    /// Starts the clients. They work until the simulation is ending.
    void begin();

    /// Waits for the clients and reads the logs from end to end, on a fiber. Everything is mended by then.
    void audit();

    /// How many records were written and read.
    int records();

    /// The committed values that the audit has found.
    List<String> values();
}
