package io.highwater.runner.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.supervision.Signals;
import io.highwater.runner.topology.Ports;
import io.highwater.testing.ports.ReservedPorts;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class PostgresServerIT {
    private static final Path SETTINGS =
            Path.of("").toAbsolutePath().resolveSibling("infrastructure/postgres/postgresql.conf");

    @TempDir
    private Path directory;

    @Test
    void endsThoughAClientKeepsItsConnection() throws Exception {
        int port = ReservedPorts.take();
        var server = new ProcessBuilder(new PostgresServer(directory, SETTINGS, port).prepare())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        var url = "jdbc:postgresql://localhost:%s/postgres?user=postgres".formatted(port);
        try (var client = await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> DriverManager.getConnection(url), Objects::nonNull)) {
            Signals.askToEnd(Ports.POSTGRES, server.toHandle());

            assertThat(server.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(client.isValid(5)).isFalse();
        } finally {
            server.destroyForcibly();
        }
    }
}
