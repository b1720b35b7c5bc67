package io.highwater.runner.postgres;

import io.highwater.postgres.LocalPostgres;
import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A PostgreSQL server with logical replication, in its own directory. It listens on loopback only, and asks every
/// client for a password.
public final class PostgresServer {
    private final LocalPostgres server;
    private final Path settings;

    /// @param settings a `postgresql.conf`
    public PostgresServer(Path directory, Path settings, int port) {
        this.server = new LocalPostgres(directory, port);
        this.settings = settings;
    }

    /// Unpacks the binaries and initialises the data directory if necessary, and returns the command line.
    ///
    /// @param superuserPassword set if the server has trusted every client so far, as it does after `initdb`
    public List<String> prepare(String superuserPassword) {
        var parameters = Map.of("config_file", settings.toString());
        try {
            List<String> command = server.prepare(parameters);
            Path file = server.data().resolve("pg_hba.conf");
            String rules = Files.readString(file);
            String strict = rules.replaceAll("(?m)^([^#\\n]*\\s)trust$", "$1scram-sha-256");
            if (!strict.equals(rules)) {
                server.executeOffline(
                        "ALTER ROLE postgres PASSWORD '%s'".formatted(superuserPassword.replace("'", "''")),
                        parameters);
                Files.writeString(file, strict);
            }
            return command;
        } catch (IOException e) {
            throw new PlatformException("cannot prepare %s: %s".formatted(server.directory(), e), e);
        }
    }
}
