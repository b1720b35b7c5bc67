package io.highwater.relay.supervision;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// An empty file that exists while an operator has paused a source, so that the pause outlasts the process.
record PauseFile(Path path) {
    static PauseFile of(Source source, RelaySettings settings) {
        return new PauseFile(settings.dataDirectory().toAbsolutePath().resolve(source.name() + ".paused"));
    }

    boolean exists() {
        return Files.exists(path);
    }

    void create() {
        try {
            Files.createDirectories(path.getParent());
            try (var file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.force(true);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "The source is paused only until the relay restarts, because %s cannot be written: %s"
                            .formatted(path, failed),
                    failed);
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "The source stays paused, because %s cannot be deleted: %s".formatted(path, failed), failed);
        }
    }
}
