package io.highwater.testing.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "needs root")
class RootPostgresIT {
    /// A folder that other users cannot access, like `/root`.
    @TempDir
    private Path folder;

    @Test
    void theSameDataOpensWithAndWithoutUnshare() throws Exception {
        assertThat(countStartsWhileRefusing("unshare")).contains("start 1");
        assertThat(countStartsWhileRefusing()).contains("start 2");
        assertThat(countStartsWhileRefusing("unshare")).contains("start 3");
    }

    @Test
    void rootThatCannotChangeItsUserIsToldWhatToDo() throws Exception {
        assertThat(countStartsWhileRefusing("unshare", "setpriv"))
                .contains("unshare is refused; setpriv is refused", "Run this as another user");
    }

    /// Starts PostgreSQL from a separate JVM, because a JVM cannot change its own `PATH`.
    private String countStartsWhileRefusing(String... programs) throws IOException, InterruptedException {
        Path bin = Files.createTempDirectory(folder, "bin");
        for (String program : programs) {
            Files.writeString(bin.resolve(program), "#!/bin/sh\necho %s is refused; exit 1".formatted(program));
            Files.setPosixFilePermissions(bin.resolve(program), PosixFilePermissions.fromString("rwx------"));
        }
        Path output = folder.resolve("output");
        var java = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-cp",
                        System.getProperty("java.class.path"),
                        StartCounter.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        java.environment().put("PATH", bin + ":" + System.getenv("PATH"));
        assertThat(java.start().waitFor(5, TimeUnit.MINUTES)).isTrue();
        return Files.readString(output);
    }

    static final class StartCounter {
        private StartCounter() {}

        public static void main(String[] arguments) throws IOException, SQLException {
            int port = ReservedPorts.take();
            try (var _ = RootPostgres.start(Path.of(arguments[0]), port, Map.of());
                    var connection = DriverManager.getConnection(
                            "jdbc:postgresql://localhost:%s/postgres?user=postgres".formatted(port));
                    var statement = connection.createStatement()) {
                statement.execute("CREATE SEQUENCE IF NOT EXISTS starts");
                var count = statement.executeQuery("SELECT nextval('starts')");
                count.next();
                System.out.println("start " + count.getInt(1));
            }
        }
    }
}
