package io.highwater.runner.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.supervision.Signals;
import io.highwater.runner.topology.Ports;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class PostgresServerIT {
    private static final Path SETTINGS =
            Path.of("").toAbsolutePath().resolveSibling("infrastructure/postgres/postgresql.conf");

    @TempDir
    private Path directory;

    private final int port = ReservedPorts.take();
    private Process server;
    private Connection client;

    @BeforeEach
    void start() throws IOException {
        server = new ProcessBuilder(new PostgresServer(directory, SETTINGS, port).prepare("it's secret"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        var url = "jdbc:postgresql://localhost:%s/postgres".formatted(port);
        client = await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> DriverManager.getConnection(url, "postgres", "it's secret"), Objects::nonNull);
    }

    @AfterEach
    void stop() throws InterruptedException, SQLException {
        if (server.isAlive()) {
            Signals.askToEnd(Ports.POSTGRES, server.toHandle());
        }
        if (!server.waitFor(1, TimeUnit.MINUTES)) {
            server.destroyForcibly();
        }
        client.close();
    }

    @Test
    void neverAcceptsAClientWithoutThePassword() throws SQLException {
        var url = client.getMetaData().getURL();

        assertThatThrownBy(() -> DriverManager.getConnection(url, "postgres", "postgres"))
                .hasMessageContaining("password authentication failed");
    }

    @Test
    void endsThoughAClientKeepsItsConnection() throws Exception {
        Signals.askToEnd(Ports.POSTGRES, server.toHandle());

        assertThat(server.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(client.isValid(5)).isFalse();
    }

    @Test
    void aHalfCreatedDatabaseIsCompletedAndALostOneIsLeftForItsRestore() throws SQLException {
        try (var statement = client.createStatement()) {
            statement.execute("CREATE DATABASE orders");
            statement.execute("CREATE ROLE payments");

            assertThat(ServiceDatabases.createMissing(client))
                    .contains("orders", "sagas")
                    .doesNotContain("payments");

            assertThat(ServiceDatabases.createMissing(client)).isEmpty();
            var owned = statement.executeQuery("""
                SELECT string_agg(datname, ' ') FROM pg_database JOIN pg_authid role ON role.oid = datdba
                WHERE rolname = datname AND rolpassword IS NULL
                """);
            assertThat(owned.next()).isTrue();
            assertThat(owned.getString(1).split(" "))
                    .contains("orders", "sagas")
                    .doesNotContain("payments");
        }
    }
}
