package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Tests the standalone broker archive with its Apache Kafka-style scripts.
@EnabledIfSystemProperty(named = "archives", matches = ".+", disabledReason = "needs -Parchives")
@Tag("full")
class BrokerArchiveIT {
    private final Path home = Archive.unpack("highwater-broker-*.tar.gz");

    @Test
    void theScriptsStartUseAndStopIt() throws Exception {
        var address = "localhost:" + ReservedPorts.take();
        var controller = "localhost:" + ReservedPorts.take();
        var broker = script(
                        "kafka-server-start.sh",
                        "config/server.properties",
                        "--override",
                        "listeners=PLAINTEXT://" + address + ",CONTROLLER://" + controller,
                        "--override",
                        "controller.quorum.voters=1@" + controller,
                        "--override",
                        "highwater.http.port=-1")
                .start();
        try {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> run("kafka-topics.sh", address, "--list") == 0);

            assertThat(run("kafka-topics.sh", address, "--create", "--topic", "orders"))
                    .isZero();
            assertThat(run("kafka-topics.sh", address, "--describe", "--topic", "orders"))
                    .isZero();
            assertThat(script("kafka-server-stop.sh").start().waitFor()).isZero();
            assertThat(broker.onExit().join().isAlive()).isFalse();
        } finally {
            broker.destroyForcibly();
        }
    }

    private int run(String name, String address, String... arguments) throws IOException, InterruptedException {
        var all = new ArrayList<>(List.of("--bootstrap-server", address));
        all.addAll(List.of(arguments));
        return script(name, all.toArray(String[]::new)).start().waitFor();
    }

    private ProcessBuilder script(String name, String... arguments) {
        var command = new ArrayList<>(List.of(home.resolve("bin").resolve(name).toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve("scripts.log").toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
