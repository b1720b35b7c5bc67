package io.highwater.runner.command;

import java.time.Duration;
import picocli.CommandLine.Option;

/// The `--health-timeout` option of the commands that start processes and wait for them.
final class HealthTimeoutOption {
    @Option(
            names = "--health-timeout",
            paramLabel = "SECONDS",
            converter = WholeNumber.Seconds.class,
            description = "How long to wait for a start without progress, or for a broker alone; 240 by default.")
    private int seconds = 240;

    Duration duration() {
        return Duration.ofSeconds(seconds);
    }
}
