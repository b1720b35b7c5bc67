package io.highwater.runner.command;

import io.highwater.kafka.internal.Complaint;
import io.highwater.runner.PlatformException;
import io.highwater.runner.redrive.DeadLetterTool;
import io.highwater.runner.topology.Ports;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Option;

/// The options and the clients that the commands for dead letters share.
abstract class DeadLetterCommand extends PlatformCommand {

    static final String TOPIC = "The topic that the service reads, without -dlt.";
    static final String PLAN = "Takes exactly the dead letters of the dry run that has printed this.";
    static final String REASON = "Kept in the topic dead_letter_redrives.";

    /// A record that fails again has no result until its attempts are over, which takes about a minute.
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    @Option(names = "--group", paramLabel = "GROUP", description = "Only those of this consumer group.")
    String group = "";

    @Option(names = "--grep", paramLabel = "TEXT", description = "Only those with this text in id, type, key or cause.")
    String text = "";

    @Option(
            names = "--bootstrap-servers",
            paramLabel = "LIST",
            description = "The Kafka cluster, where the data directory does not know it.")
    private String bootstrapServers = "";

    /// Returns whether all went well.
    abstract boolean run(DeadLetterTool tool) throws InterruptedException, ExecutionException;

    @Override
    public Integer call() throws InterruptedException {
        Ports ports = highwater()
                .ports()
                .withBootstrapServers(
                        KafkaClusterOptions.of(bootstrapServers, highwater().directory()));
        var cluster = KafkaClusterOptions.client(highwater().directory(), ports);
        var out = System.out;
        try (var tool = new DeadLetterTool(cluster, out, PATIENCE)) {
            return run(tool) ? 0 : 1;
        } catch (ExecutionException | KafkaException e) {
            var protocol = cluster.getOrDefault("security.protocol", "PLAINTEXT");
            throw new PlatformException(
                    Complaint.of(e, String.valueOf(cluster.get("bootstrap.servers")), protocol.toString()), e);
        }
    }
}
