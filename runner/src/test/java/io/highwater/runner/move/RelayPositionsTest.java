package io.highwater.runner.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelayPositionsTest {
    @TempDir
    private Path data;

    @Test
    void theFirstInstanceGetsTheNewestPositionOfEachSource() throws IOException {
        write("relay", "orders", 1);
        write("relay-2", "orders", 3);
        write("relay-10", "orders", 2);
        write("relay", "sagas", 2);
        write("relay-2", "sagas", 1);
        write("relay-10", "payments", 1);

        new RelayPositions(new RunDirectory(data)).gather();

        assertThat(data.resolve("relay/orders.position")).hasContent("relay-2");
        assertThat(data.resolve("relay/sagas.position")).hasContent("relay");
        assertThat(data.resolve("relay/payments.position")).hasContent("relay-10");
        assertThat(data.resolve("relay-2")).isEmptyDirectory();
    }

    private void write(String folder, String source, long second) throws IOException {
        Path file = Files.createDirectories(data.resolve(folder)).resolve(source + ".position");
        Files.setLastModifiedTime(Files.writeString(file, folder), FileTime.from(Instant.ofEpochSecond(second)));
    }
}
