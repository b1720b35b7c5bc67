package io.highwater.runner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaClusterOptionsTest {
    @Test
    void thePlatformsLoginGoesToItsBrokersInContainersAndToNoOtherCluster(@TempDir Path data) throws IOException {
        var directory = new RunDirectory(data);
        Files.writeString(directory.folder("secrets").resolve("admin.properties"), "sasl.jaas.config=secret");
        var ports = Ports.of(0, Map.of(), Ports.USUAL_BROKERS);

        assertThat(KafkaClusterOptions.client(directory, ports.withBootstrapServers("broker:9092")))
                .containsEntry("sasl.jaas.config", "secret");
        assertThat(KafkaClusterOptions.client(directory, ports.withBootstrapServers("kafka.example:9092")))
                .doesNotContainValue("secret");
    }
}
