package io.highwater.broker.compatibility.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/// Named outcomes that must equal those of Apache Kafka, which `-Dkafka.record=true` records.
final class Transcript {
    static final boolean IS_RECORDING = Boolean.getBoolean("kafka.record");
    static final Path FOLDER = Path.of(System.getProperty("security.directory"));

    private final List<String> lines = new ArrayList<>();

    /// Records the action's result, or the type and message of its exception.
    void note(String name, Callable<?> action) throws Exception {
        String outcome;
        try {
            outcome = String.valueOf(action.call());
        } catch (ExecutionException e) {
            outcome = e.getCause().getClass().getSimpleName() + ": "
                    + e.getCause().getMessage();
        } catch (EOFException | SocketException _) {
            outcome = "closed";
        }
        lines.add((name + ": " + outcome.replaceAll("\\s+", " ")).strip());
    }

    void isThatOfApacheKafka(String name) throws IOException {
        Path file = FOLDER.resolve("apache-kafka-" + System.getProperty("kafka.version"))
                .resolve(name + ".answers");
        if (IS_RECORDING) {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        }
        Path actual = Files.write(Path.of(System.getProperty("work.directory"), name + ".answers"), lines);
        assertThat(actual).hasSameTextualContentAs(file);
    }
}
