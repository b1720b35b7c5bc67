package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.nio.file.Path;

/// A broker that can be started on an empty directory.
interface Contestant {
    String name();

    /// Runs the setup that precedes the first start and is not measured, such as formatting the storage.
    void prepare(Path directory, int port) throws IOException, InterruptedException;

    ProcessBuilder command(Path directory, int port);
}
