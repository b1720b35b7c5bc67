package io.highwater.runner.command;

import io.highwater.runner.move.ClusterAddress;
import io.highwater.runner.move.ClusterMigration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "move",
        header = "Moves the platform with all its events to another Kafka cluster.",
        description = {
            "",
            "Copies all records while the platform runs, stops it for a moment, copies the rest, and starts it on the"
                    + " other cluster. No event is lost, and consumer groups resume where they were: see docs/running-on-kafka.md.",
            ""
        })
final class MoveCommand extends PlatformCommand {
    @Option(names = "--to", paramLabel = "LIST", required = true, description = "The other cluster.")
    private String to = "";

    @Option(names = "--to-config", paramLabel = "FILE", description = ClusterLoginOptions.DESCRIPTION)
    private String toConfig = "";

    @Option(
            names = "--dry-run",
            description = "Only says what would be copied and stopped, and what the other cluster would refuse. Changes"
                    + " nothing.")
    private boolean dryRun;

    @Mixin
    private ClassArchiveOption classArchives = new ClassArchiveOption();

    @Mixin
    private HealthTimeoutOption healthTimeout = new HealthTimeoutOption();

    @Override
    public Integer call() throws InterruptedException {
        var move = new ClusterMigration(
                highwater().installation().withClassArchives(classArchives.areWritten()),
                highwater().directory(),
                new ClusterAddress(to, ClusterLoginOptions.of(toConfig)),
                healthTimeout.duration(),
                System.out);
        return dryRun ? move.preview() : move.run();
    }
}
