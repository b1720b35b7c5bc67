package io.highwater.relay.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// An empty file in the relay's data directory, whose existence is a fact about a source that outlasts the process.
public record FlagFile(Path path) {
    public static FlagFile of(RelaySettings settings, String source, String fact) {
        return new FlagFile(settings.dataDirectory().toAbsolutePath().resolve(source + "." + fact));
    }

    public boolean isSet() {
        return Files.exists(path);
    }

    /// @throws UncheckedIOException if the file cannot be created or deleted
    public void set(boolean value) {
        if (value == isSet()) {
            return;
        }
        try {
            if (value) {
                Files.createDirectories(path.getParent());
                try (var file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    file.force(true);
                }
            } else {
                Files.deleteIfExists(path);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "cannot %s %s: %s".formatted(value ? "create" : "delete", path, failed), failed);
        }
    }
}
