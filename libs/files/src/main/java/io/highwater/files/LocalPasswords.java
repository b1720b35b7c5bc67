package io.highwater.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The generated passwords of a platform that `./highwater up` runs, for a program that is started by hand beside it.
/// A password is given out only for the platform's own address.
///
/// @param pgpass the file `pgpass` in the platform's data directory
public record LocalPasswords(Path pgpass) {
    /// Finds the file that `PGPASSFILE` names, or else that of a platform running in `data`, in or above the working
    /// directory. A stopped platform does not count, because Docker Compose may use its ports.
    public static Optional<LocalPasswords> find() {
        return Optional.ofNullable(System.getenv("PGPASSFILE"))
                .map(Path::of)
                .or(() -> Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                        .map(folder -> folder.resolve("data"))
                        .filter(data -> Files.exists(data.resolve("run").resolve("runner.pid")))
                        .map(data -> data.resolve("pgpass"))
                        .findFirst())
                .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                .map(LocalPasswords::new);
    }

    /// Returns a role's password, if that server is the platform's.
    ///
    /// @throws UncheckedIOException if the file cannot be read
    public Optional<String> ofPostgres(String host, String port, String role) {
        var prefix = "%s:%s:*:%s:".formatted(host, port, role);
        try {
            return TextFile.read(pgpass)
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()).replaceAll("\\\\(.)", "$1"))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the password of Redis, if that server is the platform's.
    ///
    /// @throws UncheckedIOException if a file cannot be read
    public Optional<String> ofRedis(String host, String port) {
        Path ports = pgpass.resolveSibling("run").resolve("ports.properties");
        Path passwords = pgpass.resolveSibling("secrets").resolve("passwords.properties");
        try {
            return (host.equals("localhost") || host.equals("127.0.0.1"))
                            && Files.exists(ports)
                            && port.equals(PropertiesFile.read(ports).get("redis"))
                    ? Optional.ofNullable(PropertiesFile.read(passwords).get("redis"))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
