package io.highwater.runner.shop.reconcile;

import io.highwater.runner.PlatformException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A temporary folder that only the current user can read. It is deleted on close, or by a shutdown hook on Ctrl-C.
final class TempFolder implements AutoCloseable {
    private final Path folder;
    private final Thread atExit = new Thread(this::delete);

    TempFolder() throws IOException {
        folder = Files.createTempDirectory("highwater-reconcile");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    static PlatformException failure(Exception cause) {
        return new PlatformException(
                "cannot use the temporary folder %s: %s"
                        .formatted(System.getProperty("java.io.tmpdir"), cause.getMessage()),
                cause);
    }

    Path newFile() throws IOException {
        return Files.createTempFile(folder, null, null);
    }

    @Override
    public void close() {
        delete();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down.
        }
    }

    private void delete() {
        Stream.ofNullable(folder.toFile().listFiles()).flatMap(Stream::of).forEach(File::delete);
        folder.toFile().delete();
    }
}
