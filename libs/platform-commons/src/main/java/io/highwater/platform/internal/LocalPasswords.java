package io.highwater.platform.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.EncodedResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/// The generated passwords of a platform that `./highwater up` runs, for a program that is started by hand beside it.
/// A password is given out only for the platform's own address.
///
/// @param files candidates for the file `pgpass` in the platform's data directory; the first that has an entry counts
public record LocalPasswords(List<Path> files) {
    /// Finds the file that `PGPASSFILE` names, and that of a platform running in `data`, in or above the working
    /// directory. A stopped platform does not count, because Docker Compose may use its ports.
    public static LocalPasswords find() {
        var running = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(folder -> folder.resolve("data").resolve("pgpass"))
                .filter(file -> isRunning(file.resolveSibling("run").resolve("runner.pid")));
        return new LocalPasswords(
                Stream.concat(Stream.ofNullable(System.getenv("PGPASSFILE")).map(Path::of), running)
                        .toList());
    }

    private static boolean isRunning(Path pidFile) {
        return lines(pidFile)
                .filter(pid -> pid.matches("[0-9]{1,18}"))
                .anyMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isPresent());
    }

    /// Returns a role's password, if that server is the platform's.
    public Optional<String> ofPostgres(String host, String port, String role) {
        var prefix = "%s:%s:*:%s:".formatted(host, port, role);
        return files.stream()
                .flatMap(LocalPasswords::lines)
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).replaceAll("\\\\(.)", "$1"))
                .findFirst();
    }

    /// Returns the password of Redis, if that server is the platform's.
    public Optional<String> ofRedis(String host, String port) {
        return files.stream()
                .filter(file -> host.equals("localhost") || host.equals("127.0.0.1"))
                .filter(file -> port.equals(redisIn(file.resolveSibling("run").resolve("ports.properties"))))
                .map(file -> redisIn(file.resolveSibling("secrets").resolve("passwords.properties")))
                .filter(password -> !password.isEmpty())
                .findFirst();
    }

    private static String redisIn(Path file) {
        try {
            return PropertiesLoaderUtils.loadProperties(new EncodedResource(new FileSystemResource(file), UTF_8))
                    .getProperty("redis", "");
        } catch (IOException e) {
            return ""; // The file is missing, or belongs to another user's platform.
        }
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            return Stream.empty(); // The file is missing, or belongs to another user's platform.
        }
    }
}
