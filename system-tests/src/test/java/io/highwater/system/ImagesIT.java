package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that each program starts with exactly the files in its image.
@Tag("full")
class ImagesIT {
    @TempDir
    private static Path work;

    @BeforeAll
    static void extractLayers() throws Exception {
        Image.extractLayers(work);
    }

    @Test
    void theRunnerLacksOnlyTheServersThatHaveContainers() throws IOException {
        assertThat(Image.of(work, "runner").missingLibraries())
                .allMatch(library -> library.matches("lib/embedded-(postgres-binaries|redis)-.*"));
    }

    @Test
    void theRunnerMakesSecretsAndTokens() throws Exception {
        var runner = Image.of(work, "runner");

        Image.run(runner.command(List.of(), "secure-containers", "--data", "data"));

        assertThat(Image.run(runner.command(List.of(), "token", "--data", "data")))
                .containsPattern("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+");
    }

    /// The application creates all its beans, and exits before it needs another process.
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @ValueSource(
            strings = {
                "order-service",
                "inventory-service",
                "payment-service",
                "saga-orchestrator",
                "notification-service",
                "outbox-relay",
                "order-insights",
                "console"
            })
    void aSpringApplicationStarts(String program) throws Exception {
        var image = Image.of(work, program);

        var output = Image.run(image.command(
                List.of("-Dspring.context.exit=onRefresh"),
                "--spring.flyway.enabled=false",
                "--highwater.schema.mode=none",
                "--highwater.postgres.port=" + ReservedPorts.take(),
                "--highwater.bootstrap-servers=127.0.0.1:" + ReservedPorts.take()));

        assertThat(image.missingLibraries()).isEmpty();
        assertThat(image.libraries()).as("the test broker's").noneMatch(name -> name.matches(".*netty.*linux.*"));
        assertThat(output).doesNotContain("ClassNotFoundException", "NoClassDefFoundError");
    }

    @Test
    void theConnectWorkerBecomesHealthyOnTheBroker() throws Exception {
        var address = "127.0.0.1:" + ReservedPorts.take();
        var port = String.valueOf(ReservedPorts.take());
        var image = Image.of(work, "connect-worker");
        assertThat(image.missingLibraries()).isEmpty();
        var worker = image.command(List.of());
        worker.environment()
                .putAll(Map.of(
                        "HIGHWATER_BOOTSTRAP_SERVERS", address,
                        "SERVER_PORT", port,
                        "HIGHWATER_CONNECT_OUTBOX_MODE", "none"));
        var broker = Image.of(work, "broker").command(List.of(), "--environment");
        broker.environment()
                .putAll(Map.of(
                        "KAFKA_LISTENERS", "PLAINTEXT://" + address,
                        "KAFKA_LOG_DIRS", "data",
                        "KAFKA_HIGHWATER_HTTP_PORT", "-1"));

        var processes = List.of(broker.start(), worker.start());

        try {
            var health = URI.create("http://127.0.0.1:" + port + "/health").toURL();
            await().atMost(Duration.ofMinutes(5))
                    .failFast(() -> assertThat(processes)
                            .as(Files.readString(image.output()))
                            .allMatch(Process::isAlive))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() ->
                            assertThat(health.openStream()).asString(UTF_8).contains("\"healthy\""));
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }
}
