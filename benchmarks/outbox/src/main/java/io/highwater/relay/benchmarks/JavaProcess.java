package io.highwater.relay.benchmarks;

import io.highwater.testing.kafka.PublishedJars;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A JVM that can be killed and restarted. All use the same options, and log to `target/logs`.
public final class JavaProcess implements AutoCloseable {
    /// Defaults to C1 only, as in the platform. On two cores, C2 competes with the load for minutes.
    private static final String COMPILER = "-XX:TieredStopAtLevel=" + Integer.getInteger("compiler.tier", 1);

    private final ProcessBuilder command;
    private Process process;

    /// @param answers whether standard output is piped to this process instead of the log
    public JavaProcess(String name, boolean answers, List<String> arguments) throws IOException {
        command = new ProcessBuilder(PublishedJars.java(), "-XX:+UseSerialGC", "-Xms512m", "-Xmx512m", COMPILER);
        command.command().addAll(arguments);
        command.redirectError(log(name)).redirectOutput(answers ? Redirect.PIPE : log(name));
        process = command.start();
    }

    static Redirect log(String name) throws IOException {
        return Redirect.appendTo(Files.createDirectories(Path.of("target/logs"))
                .resolve(name + ".log")
                .toFile());
    }

    Process process() {
        return process;
    }

    public long pid() {
        return process.pid();
    }

    /// Kills and restarts the JVM, without waiting until it is ready.
    public void killAndStart() throws IOException {
        close();
        process = command.start();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
