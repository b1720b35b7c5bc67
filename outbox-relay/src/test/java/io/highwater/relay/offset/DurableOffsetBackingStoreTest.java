package io.highwater.relay.offset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.connect.runtime.standalone.StandaloneConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurableOffsetBackingStoreTest {
    private static final ByteBuffer KEY = ByteBuffer.wrap("[\"outbox\",{\"server\":\"a\"}]".getBytes(UTF_8));

    @TempDir
    private Path directory;

    @Test
    void whatWasWrittenIsReadByTheNextRun() throws ExecutionException, InterruptedException {
        write("{\"lsn\":1}");
        write("{\"lsn\":2}");

        assertThat(read()).isEqualTo("{\"lsn\":2}");
    }

    @Test
    void nothingIsLeftBesideTheFile() throws Exception {
        write("{\"lsn\":1}");

        try (var files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString())).containsExactly("orders.position");
        }
    }

    /// The offset read here is confirmed to PostgreSQL, which then removes the earlier WAL.
    @Test
    void whatCouldNotBeWrittenIsNotRead() throws Exception {
        var offsets = open();
        offsets.set(values("{\"lsn\":1}"), null).get();
        assertThat(read(offsets)).isEqualTo("{\"lsn\":1}");
        Files.createDirectory(directory.resolve("orders.position.next"));

        offsets.set(values("{\"lsn\":2}"), null).get();

        assertThat(read(offsets)).isEqualTo("{\"lsn\":1}");
        Files.delete(directory.resolve("orders.position.next"));
        offsets.set(values("{\"lsn\":3}"), null).get();
        assertThat(read(offsets)).isEqualTo("{\"lsn\":3}");
        offsets.stop();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no separator", "!!! ???", "\u0000", "a"})
    void anUnreadableFileCountsAsNone(String content) throws Exception {
        Files.writeString(file(), content);

        assertThat(read()).isNull();
    }

    private Path file() {
        return directory.resolve("orders.position");
    }

    private void write(String value) throws ExecutionException, InterruptedException {
        var offsets = open();
        offsets.set(values(value), null).get();
        offsets.stop();
    }

    private String read() throws ExecutionException, InterruptedException {
        var offsets = open();
        var value = read(offsets);
        offsets.stop();
        return value;
    }

    private static String read(DurableOffsetBackingStore offsets) throws ExecutionException, InterruptedException {
        var value = offsets.get(List.of(KEY)).get().get(KEY);
        return value == null ? null : UTF_8.decode(value.duplicate()).toString();
    }

    private static Map<ByteBuffer, ByteBuffer> values(String position) {
        return Map.of(KEY, ByteBuffer.wrap(position.getBytes(UTF_8)));
    }

    private DurableOffsetBackingStore open() {
        var offsets = new DurableOffsetBackingStore();
        offsets.configure(new StandaloneConfig(Map.of(
                "bootstrap.servers",
                "localhost:1",
                "key.converter",
                "org.apache.kafka.connect.json.JsonConverter",
                "value.converter",
                "org.apache.kafka.connect.json.JsonConverter",
                "offset.storage.file.filename",
                "unused",
                DurableOffsetBackingStore.FILE,
                file().toString())));
        offsets.start();
        return offsets;
    }
}
