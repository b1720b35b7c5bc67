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

/// A PostgreSQL server with logical replication, in its own directory. It listens on loopback only, and trusts every
/// connection until [#requirePasswords] is called.
public final class PostgresServer {
    private final LocalPostgres server;
    private final Path settings;

    /// @param settings a `postgresql.conf`
    public PostgresServer(Path directory, Path settings, int port) {
        this.server = new LocalPostgres(directory, port);
        this.settings = settings;
    }

    /// Unpacks the binaries and initialises the data directory if necessary, and returns the command line.
    public List<String> prepare() {
        try {
            return server.prepare(Map.of("config_file", settings.toString()));
        } catch (IOException e) {
            throw new PlatformException(
                    "cannot prepare %s: %s".formatted(server.directory(), FileFault.reason(server.directory(), e)), e);
        }
    }

    /// Requires SCRAM authentication, immediately and for all later starts. The roles must already have passwords.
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
