package io.highwater.runner.platform;

import io.highwater.files.FileFault;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The files in `run/` through which the console watches processes and keeps them down. `NAME.probe` has the addresses
/// at which a process answers, one in a line. While `NAME.hold` exists, the process is not started again.
record Holds(RunDirectory directory) {
    /// A new run starts all of its processes, and may have other ones than the last.
    void clear() {
        Path folder = directory.folder("run");
        try (var files = Files.newDirectoryStream(folder, "*.{probe,hold}")) {
            for (Path file : files) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    void offer(ProcessSpec process) {
        Ports ports = directory.ports();
        List<String> addresses = process.parts().stream()
                .map(part -> part.health() instanceof Health.Http(URI page)
                        ? page.toString()
                        : "tcp://localhost:" + ports.of(part.name()))
                .toList();
        Path file = directory.folder("run").resolve(process.name() + ".probe");
        try {
            Files.write(file, addresses);
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    boolean isHeld(ProcessSpec process) {
        return Files.exists(directory.folder("run").resolve(process.name() + ".hold"));
    }

    private static PlatformException unwritable(Path path, IOException cause) {
        return new PlatformException("cannot write " + path + ": " + FileFault.reason(path, cause), cause);
    }
}
