package io.highwater.runner.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NarratorTest {
    private static final int MOST_BYTES = 10_000;

    @TempDir
    Path root;

    @Test
    void logsOfAProcessThatNeverStopsStayBounded() throws IOException {
        var directory = new RunDirectory(root);
        directory.rotateLog("broker");
        var narrator = new Narrator(directory, List.of("broker"), MOST_BYTES);

        try (var process = Files.newOutputStream(directory.log("broker"), StandardOpenOption.APPEND)) {
            for (int line = 0; line < 3_000; line++) {
                process.write("line %s\n".formatted(line).getBytes(UTF_8));
                if (line % 100 == 0) {
                    narrator.poll();
                }
            }
            narrator.poll();
        }

        try (Stream<Path> logs = Files.list(directory.folder("logs"))) {
            assertThat(logs.collect(Collectors.toMap(Path::getFileName, Path::toFile))
                            .values())
                    .hasSize(4)
                    .allSatisfy(log -> assertThat(log.length()).isLessThan(2 * MOST_BYTES));
        }
        assertThat(directory.log("platform")).content().endsWith("broker | line 2999\n");
    }
}
