package io.highwater.broker.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.compatibility.tool.Outcome;
import io.highwater.broker.compatibility.tool.ToolRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/// An external program, run to its end, and its output.
public record Command(int exitCode, String output) {
    private static final String KERBEROS =
            "the packages krb5-kdc, krb5-admin-server, krb5-user and libsasl2-modules-gssapi-mit";
    public static final String LIBRDKAFKA = "the packages gcc, pkg-config and librdkafka-dev";

    /// Debian's packages for the programs that do not have the name of theirs.
    private static final Map<String, String> PACKAGES = Map.of(
            "node", "Node.js 26 with npm",
            "npm", "Node.js 26 with npm",
            "cc", LIBRDKAFKA,
            "pkg-config", LIBRDKAFKA,
            "kinit", KERBEROS,
            "/usr/sbin/kdb5_util", KERBEROS,
            "/usr/sbin/kadmin.local", KERBEROS);

    private static final Duration LIMIT = Duration.ofSeconds(120);

    /// Runs one of Apache Kafka's own tools by its main class.
    public static Command kafka(String mainClass, String... arguments) throws InterruptedException {
        return kafkaWithInput("", mainClass, arguments);
    }

    static Command kafkaWithInput(String input, String mainClass, String... arguments) throws InterruptedException {
        Outcome outcome = ToolRunner.run(mainClass, List.of(arguments), input);
        return new Command(outcome.exitCode(), outcome.out() + outcome.err());
    }

    /// Runs a program from the PATH. Where it is not installed the test is reported as skipped, unless this is the
    /// gate (`CI` is set), which must have installed it.
    public static Command installed(String input, Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        if (!isInstalled(command.getFirst())) {
            assertThat(System.getenv("CI"))
                    .as("%s must be installed on the gate's machine", command.getFirst())
                    .isNull();
            Assumptions.abort(
                    "needs " + PACKAGES.getOrDefault(command.getFirst(), "the package " + command.getFirst()));
        }
        return run(input, environment, command);
    }

    public Command succeeded() {
        assertThat(exitCode).as(output).isZero();
        return this;
    }

    public List<String> lines() {
        return output.lines().filter(line -> !line.isBlank()).toList();
    }

    private static boolean isInstalled(String program) {
        return List.of(System.getenv("PATH").split(":")).stream()
                .anyMatch(folder -> Files.isExecutable(Path.of(folder).resolve(program)));
    }

    private static Command run(String input, Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        Path in = Files.createTempFile("command", ".in");
        Path out = Files.createTempFile("command", ".out");
        try {
            Files.writeString(in, input);
            var builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(in.toFile())
                    .redirectOutput(out.toFile());
            builder.environment().putAll(environment);
            Process process = builder.start();
            if (!process.waitFor(LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
                throw new AssertionError("still running after " + LIMIT + ": " + String.join(" ", command) + "\n"
                        + Files.readString(out));
            }
            return new Command(process.exitValue(), Files.readString(out, StandardCharsets.UTF_8));
        } finally {
            Files.delete(in);
            Files.delete(out);
        }
    }
}
