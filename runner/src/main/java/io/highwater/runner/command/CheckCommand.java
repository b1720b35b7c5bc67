package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.platform.ExternalCluster;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "check", header = "Says whether the platform can run on a Kafka cluster, and if not, what to do.")
final class CheckCommand implements Callable<Integer> {
    @Option(
            names = "--bootstrap-servers",
            paramLabel = "LIST",
            description = "The cluster. Also HIGHWATER_BOOTSTRAP_SERVERS in the environment; HIGHWATER_KAFKA_* is the"
                    + " login there.")
    private String bootstrapServers = "";

    @Override
    public Integer call() {
        String cluster = KafkaClusterOptions.of(bootstrapServers);
        if (cluster.isEmpty()) {
            throw new PlatformException("--bootstrap-servers HOST:PORT is missing: it names the cluster");
        }
        ExternalCluster.refuseUnusable(cluster, System.getenv());
        System.out.println("the platform can run on the cluster at " + cluster);
        return 0;
    }
}
