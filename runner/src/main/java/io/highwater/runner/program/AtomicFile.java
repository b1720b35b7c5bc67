package io.highwater.runner.program;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/// Writes a file atomically: it is complete or absent, even if the writer is killed.
final class AtomicFile {
    private AtomicFile() {}

    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /// Synchronized, because replacing a file changes its modification time, which invalidates a [ClassArchive].
    static synchronized void createUnlessThere(Path file, Content content) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        Files.createDirectories(file.resolveSibling(".").normalize());
        Path half = file.resolveSibling(UUID.randomUUID() + ".half");
        try {
            try (var out = new BufferedOutputStream(Files.newOutputStream(half), 1 << 16)) {
                content.writeTo(out);
            }
            Files.move(half, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(half);
        }
    }
}
