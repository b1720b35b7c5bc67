package io.highwater.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A PostgreSQL server that listens on loopback only. With new data it trusts every connection, and its superuser is
/// `postgres`. The class path must have the `embedded-postgres-binaries` of this system, version 17 or newer.
///
/// Thread-safety: one caller at a time for a directory.
///
/// @param directory gets the folders `binaries` and `data`
public record LocalPostgres(Path directory, int port) {

    /// Unpacks the binaries and initialises the data where that has not been done.
    ///
    /// @param settings as in `postgresql.conf`
    /// @return the command that runs the server until it gets SIGINT
    /// @throws IOException if the binaries are missing or do not run here, or the directory cannot be written
    public List<String> prepare(Map<String, String> settings) throws IOException {
        ServerUser user = ServerUser.find(Files.createDirectories(directory));
        Path programs =
                PostgresBinaries.unpackOnce(directory.resolve("binaries")).resolve("bin");
        user.takeOver(data());
        if (!Files.exists(data().resolve("PG_VERSION"))) {
            Commands.run(user.command(command(
                    programs.resolve("initdb"),
                    "--username=postgres",
                    "--auth=trust",
                    "--encoding=UTF-8",
                    "--locale=C",
                    "--locale-provider=builtin",
                    "--builtin-locale=C.UTF-8")));
        }
        var server = command(
                programs.resolve("postgres"),
                "--port=" + port,
                "--listen_addresses=localhost",
                "--unix_socket_directories=");
        settings.forEach((name, value) -> server.addAll(List.of("-c", name + "=" + value)));
        return user.command(server);
    }

    /// The server's data directory.
    public Path data() {
        return directory.resolve("data");
    }

    /// Not in the user's locale: the machine may lack it, and on macOS the server does not start without a valid one.
    private List<String> command(Path program, String... arguments) {
        // env would take a path with an equals sign for a variable.
        var command = new ArrayList<>(
                List.of("sh", "-c", "export LC_ALL=C; exec \"$@\"", "sh", program.toString(), "-D", data().toString()));
        command.addAll(List.of(arguments));
        return command;
    }
}
