package io.highwater.broker.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandLineTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CommandLine main = main(Map.of());

    @Test
    void helpShowsTheUsage() throws InterruptedException {
        assertThat(main.run("--help")).isZero();

        assertThat(text(out)).contains("usage:", "--override key=value");
    }

    @Test
    void theVersionIsOneLine() throws InterruptedException {
        assertThat(main.run("--version")).isZero();

        assertThat(text(out)).startsWith("highwater ").hasLineCount(1);
    }

    @Test
    void anUnknownOptionIsWrongUsage() throws InterruptedException {
        assertThat(main.run("--overide", "a=b")).isEqualTo(2);

        assertThat(text(err)).contains("--overide", "usage:");
    }

    @Test
    void anOverrideWithoutAValueIsWrongUsage() throws InterruptedException {
        assertThat(main.run("--override", "node.id")).isEqualTo(2);

        assertThat(text(err)).contains("key=value");
    }

    @Test
    void nonsenseInTheConfigurationIsNamed() throws InterruptedException {
        assertThat(main.run("--override", "node.id=x")).isEqualTo(1);

        assertThat(text(err)).contains("node.id = x", "a whole number");
    }

    @Test
    void aFileThatIsNotThereIsNamed() throws InterruptedException {
        assertThat(main.run("no-such.properties")).isEqualTo(1);

        assertThat(text(err)).contains("cannot read", "no-such.properties (");
    }

    @Test
    void overridesWinOverTheFile(@TempDir Path directory) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("server.properties"), "num.partitions=3\n");

        assertThat(main.run(file.toString(), "--override", "num.partitions=none"))
                .isEqualTo(1);

        assertThat(text(err)).contains("num.partitions = none");
    }

    @Test
    void inAContainerVariablesWinOverTheFile(@TempDir Path directory) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("server.properties"), "num.partitions=3\n");

        assertThat(main(Map.of("KAFKA_NUM_PARTITIONS", "none")).run("--environment", file.toString()))
                .isEqualTo(1);

        assertThat(text(err)).contains("num.partitions = none");
    }

    @Test
    void theFolderOfAContainerIsItsVolume(@TempDir Path directory) throws IOException, InterruptedException {
        Path volume = Files.createFile(directory.resolve("volume"));

        assertThat(main(Map.of("HIGHWATER_DATA", volume.toString())).run("--environment"))
                .isEqualTo(1);

        assertThat(text(err)).contains(volume + ": a file or a link is in the way");
    }

    private CommandLine main(Map<String, String> environment) {
        return new CommandLine(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment);
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
