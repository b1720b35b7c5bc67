package io.highwater.broker.server;

import io.highwater.broker.server.cli.CommandLine;
import io.highwater.broker.server.logging.LineLogging;

/// Where the JVM begins; [CommandLine] does the work.
public final class Main {
    private Main() {}

    /// Exits with 0 after a stop, 1 when the node cannot start, 2 when the command line makes no sense, 3 when the
    /// node could not go on because its disks failed.
    public static void main(String[] arguments) throws InterruptedException {
        LineLogging.install();
        // Flight recorder events of every buffer would cost a third of a second at the start.
        System.setProperty("io.netty.jfr.enabled", System.getProperty("io.netty.jfr.enabled", "false"));
        // Watched buffers are of another class, so the compiler could inline no access to any buffer.
        System.setProperty(
                "io.netty.leakDetection.level", System.getProperty("io.netty.leakDetection.level", "disabled"));
        int status = new CommandLine(System.out, System.err, System.getenv()).run(arguments);
        if (status != 0) {
            System.exit(status);
        }
    }
}
