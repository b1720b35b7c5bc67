package io.highwater.runner.command;

import io.highwater.runner.move.ClusterAddress;
import io.highwater.runner.move.ClusterCopy;
import io.highwater.runner.move.ClusterMigration;
import io.highwater.runner.move.CopyPreview;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "copy",
        header = "Copies topics, records and the positions of consumer groups to another Kafka cluster.",
        description = {"", "For clusters that no client uses meanwhile.", ""})
final class CopyCommand implements Callable<Integer> {
    @Option(names = "--from", paramLabel = "LIST", required = true, description = "The cluster to copy from.")
    private String from = "";

    @Option(names = "--from-config", paramLabel = "FILE", description = ClusterLoginOptions.DESCRIPTION)
    private String fromConfig = "";

    @Option(names = "--to", paramLabel = "LIST", required = true, description = "The cluster to copy to.")
    private String to = "";

    @Option(names = "--to-config", paramLabel = "FILE", description = ClusterLoginOptions.DESCRIPTION)
    private String toConfig = "";

    @Option(
            names = "--dry-run",
            description = "Only says what would be copied, and what the other cluster would refuse. Changes nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws InterruptedException {
        var source = new ClusterAddress(from, ClusterLoginOptions.of(fromConfig));
        var target = new ClusterAddress(to, ClusterLoginOptions.of(toConfig));
        if (dryRun) {
            return CopyPreview.of(source, target, ClusterMigration.replicationFactor())
                    .print(System.out);
        }
        Consumer<String> report = System.out::println;
        try (var copy = ClusterCopy.open(source, target, ClusterMigration.replicationFactor(), report)) {
            copy.finish();
        }
        return 0;
    }
}
