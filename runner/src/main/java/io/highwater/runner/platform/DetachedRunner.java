package io.highwater.runner.platform;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.directory.StartReport;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.output.Logs;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A background runner process, started by `up --detach`.
record DetachedRunner(Installation installation, RunDirectory directory, Ports ports, ProcessLayout layout) {
    private static final long POLL_MS = 100;
    private static final int LINES_OF_A_FAILURE = 40;

    /// Starts the runner and prints its startup progress. Returns when all processes are healthy.
    ///
    /// @throws PlatformException if startup fails or makes no progress for `timeout`, or the runner exits
    void start(Duration timeout, PrintStream out) throws InterruptedException {
        var report = new StartReport(directory);
        report.clear();
        Process runner = launch(timeout);
        int printed = 0;
        Optional<StartReport.Outcome> outcome;
        do {
            Thread.sleep(POLL_MS);
            outcome = report.outcome();
            List<String> lines = report.lines();
            lines.stream().skip(printed).forEach(out::println);
            printed = lines.size();
        } while (outcome.isEmpty() && runner.isAlive());
        if (outcome.isEmpty()) {
            System.err.println(Logs.lastLines(directory.log("platform"), LINES_OF_A_FAILURE));
            System.err.println(Logs.lastLines(directory.log("runner"), LINES_OF_A_FAILURE));
            throw new PlatformException(
                    "the platform did not become healthy; its logs are in " + directory.folder("logs"));
        }
        if (outcome.get() == StartReport.Outcome.FAILED) {
            runner.waitFor();
            throw new PlatformException(
                    "the platform cannot start, and has stopped; its logs are in " + directory.folder("logs"));
        }
        if (outcome.get() == StartReport.Outcome.STANDS_STILL) {
            throw new PlatformException("the platform did not become healthy, and runs on. './highwater status' shows"
                    + " its processes, './highwater down' stops it; its logs are in " + directory.folder("logs"));
        }
    }

    private Process launch(Duration timeout) {
        directory.rotateLog("runner");
        var command = new ArrayList<>(List.of(
                installation.java().toString(),
                "-XX:+UseSerialGC",
                "-Xmx96m",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                installation.runnerJar().toString(),
                "up",
                "--in-background",
                "--port-offset=0",
                "--data",
                directory.root().toString(),
                "--health-timeout",
                String.valueOf(timeout.toSeconds())));
        if (layout.light()) {
            command.add("--light");
        }
        layout.without().forEach(name -> command.addAll(List.of("--without", name)));
        layout.scale().forEach((name, count) -> command.addAll(List.of("--scale", name + "=" + count)));
        if (!installation.classArchives()) {
            command.add("--no-class-archives");
        }
        if (!ports.isBrokerBundled()) {
            command.addAll(List.of("--bootstrap-servers", ports.bootstrapServers()));
        }
        ports.byName().forEach((name, port) -> command.addAll(List.of("--port", name + "=" + port)));
        var builder = new ProcessBuilder(command);
        ServiceCatalog.givenFile()
                .ifPresent(file -> builder.environment().put(ServiceCatalog.FILE_VARIABLE, file.toString()));
        try {
            return builder.redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    // The runner already writes its output to platform.log.
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(directory.log("runner").toFile())
                    .start();
        } catch (IOException e) {
            throw new PlatformException("cannot start a runner: " + e.getMessage(), e);
        }
    }
}
