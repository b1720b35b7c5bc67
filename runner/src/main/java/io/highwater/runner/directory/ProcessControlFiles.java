package io.highwater.runner.directory;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The files in `run/` through which the console monitors processes and keeps them stopped. `NAME.probe` lists a
/// process's health check addresses, one per line. While `NAME.hold` exists, the process is not restarted; the file may
/// describe when the hold ends. `NAME.apart` makes the shared JVM close that application.
public record ProcessControlFiles(RunDirectory directory) {
    /// Deletes all these files: a new run starts all its processes, which may differ from the last run's.
    public void clear() {
        Path folder = directory.folder("run");
        try (var files = Files.newDirectoryStream(folder, "*.{probe,hold,apart}")) {
            for (Path file : files) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    public void offer(String process, List<String> addresses) {
        write(file(process + ".probe"), String.join("\n", addresses) + "\n");
    }

    /// Returns whether the runner supervises the process and has not stopped it permanently.
    public boolean isOffered(String process) {
        return Files.exists(file(process + ".probe"));
    }

    public void withdraw(String process) {
        release(process);
        delete(file(process + ".probe"));
    }

    /// Prevents the process from being restarted after its next exit.
    ///
    /// @param until completes the log message "it stays down until"
    public void hold(String process, String until) {
        write(file(process + ".hold"), until);
    }

    public void setApart(String application) {
        write(file(application + ".apart"), "");
    }

    public void release(String process) {
        delete(file(process + ".hold"));
    }

    /// Returns the description of when the hold ends, or empty if the process is not held.
    public Optional<String> heldUntil(String process) {
        try {
            String until = Files.readString(file(process + ".hold"));
            return Optional.of(until.isBlank() ? "it is started in the console" : until);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Path file(String name) {
        return directory.folder("run").resolve(name);
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    private static PlatformException unwritable(Path path, IOException cause) {
        return new PlatformException("cannot write " + path + ": " + cause, cause);
    }
}
