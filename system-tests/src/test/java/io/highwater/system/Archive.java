package io.highwater.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Unpacks the build's distribution archives, so that tests run them without a checkout or Maven, as users do.
final class Archive {
    private Archive() {}

    /// @param name a glob that matches one archive
    /// @return the archive's top-level folder
    static Path unpack(String name) {
        try (var found = Files.newDirectoryStream(Path.of(System.getProperty("archives")), name)) {
            var archive = found.iterator().next().toRealPath();
            var target = Platform.emptyFolder("unpacked-" + archive.getFileName());
            var tar = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", target.toString())
                    .inheritIO()
                    .start();
            if (tar.waitFor() != 0) {
                throw new IOException("cannot unpack " + archive);
            }
            try (var content = Files.list(target)) {
                return content.findFirst().orElseThrow().toRealPath();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
