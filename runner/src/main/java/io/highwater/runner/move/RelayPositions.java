package io.highwater.runner.move;

import io.highwater.files.FileFault;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// The position files of the relay's instances. On a new cluster a relay goes by its file, and only the instance that
/// read a source last has the right one.
record RelayPositions(RunDirectory directory) {
    /// Leaves the newest file of each source to the first instance, and none to the others. No relay may run.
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
            throw new PlatformException(
                    "cannot move the relays' positions to %s: %s".formatted(first, FileFault.reason(first, e)), e);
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
