package io.highwater.broker.server;

import io.highwater.broker.server.cli.CommandLine;
import io.highwater.broker.server.logging.LineLogging;

/// Entry point of the broker's jar; delegates to [CommandLine].
public final class Main {
    private Main() {}

    /// Runs the broker. The exit code is 0 after a normal shutdown, 1 if the node cannot start, 2 for an invalid
    /// command line, and 3 if the node stopped because its disks failed.
    public static void main(String[] arguments) throws InterruptedException {
        LineLogging.install();
        // Netty's flight recorder events for buffers would add a third of a second to startup.
        System.setProperty("io.netty.jfr.enabled", System.getProperty("io.netty.jfr.enabled", "false"));
        // Leak detection wraps buffers in another class, which keeps the JIT from inlining any buffer access.
        System.setProperty(
                "io.netty.leakDetection.level", System.getProperty("io.netty.leakDetection.level", "disabled"));
        int status = new CommandLine(System.out, System.err, System.getenv()).run(arguments);
        if (status != 0) {
            System.exit(status);
        }
    }
}
