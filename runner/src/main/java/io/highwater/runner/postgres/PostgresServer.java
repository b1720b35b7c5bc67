package io.highwater.runner.postgres;

import io.highwater.files.FileFault;
import io.highwater.postgres.LocalPostgres;
import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// A PostgreSQL server with logical replication in a directory of its own. It listens on loopback only, and
/// trusts every connection until [#requirePasswords].
public final class PostgresServer {
    private final LocalPostgres server;
    private final Path settings;

    /// @param settings a `postgresql.conf`
    public PostgresServer(Path directory, Path settings, int port) {
        this.server = new LocalPostgres(directory, port);
        this.settings = settings;
    }

    /// Unpacks the binaries and initialises the storage where that has not been done; returns the command to execute.
    public List<String> prepare() {
        try {
            return server.prepare(Map.of("config_file", settings.toString()));
        } catch (IOException e) {
            throw new PlatformException(
                    "cannot prepare %s: %s".formatted(server.directory(), FileFault.reason(server.directory(), e)), e);
        }
    }

    /// For the running server and all later starts. The roles must have their passwords.
    public void requirePasswords(Properties login) {
        try (var connection = DriverManager.getConnection(
                        "jdbc:postgresql://localhost:" + server.port() + "/postgres", login);
                var statement = connection.createStatement()) {
            Path rules = server.data().resolve("pg_hba.conf");
            Files.writeString(rules, Files.readString(rules).replaceAll("(?m)^([^#\\n]*\\s)trust$", "$1scram-sha-256"));
            statement.execute("SELECT pg_reload_conf()");
        } catch (IOException | SQLException e) {
            throw new PlatformException("cannot make PostgreSQL ask for passwords: " + e.getMessage(), e);
        }
    }
}
