package io.highwater.runner.move;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// The position files of the relay instances. On a new cluster a relay resumes from its file, and only the instance
/// that last read a source has an up-to-date one.
record RelayPositions(RunDirectory directory) {
    /// Moves each source's newest file to the first instance and deletes the others. All relays must be stopped.
    void gather() {
        Path first = directory.folder("relay");
        try (var others = Files.newDirectoryStream(directory.root(), "relay-{[2-9],10}")) {
            for (Path other : others) {
                try (var files = Files.newDirectoryStream(other, "*.position")) {
                    for (Path file : files) {
                        keepNewer(file, first.resolve(file.getFileName()));
                    }
                }
            }
        } catch (IOException e) {
            throw new PlatformException("cannot move the relays' positions to %s: %s".formatted(first, e), e);
        }
    }

    private static void keepNewer(Path file, Path kept) throws IOException {
        if (file.toFile().lastModified() > kept.toFile().lastModified()) {
            Files.move(file, kept, StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.delete(file);
        }
    }
}
