package io.highwater.build.compiler;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Maven's end of a [Worker]. The process starts with the first compilation, and again if it has ended.
///
/// Thread-safety: safe; one compilation at a time.
final class WorkerProcess {
    private final List<String> command;
    private @Nullable Process process;

    WorkerProcess(List<String> command) {
        this.command = List.copyOf(command);
    }

    /// The jar or folder that has [Worker].
    static String ownClasses() {
        var location = Worker.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(location.toString())).toString();
    }

    /// @param arguments of javac, with absolute paths
    /// @throws IOException if the process cannot be started, or ends without an answer
    synchronized Outcome compile(List<String> arguments) throws IOException {
        if (process == null || !process.isAlive()) {
            process =
                    new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
        }
        try {
            var request = new ObjectOutputStream(process.getOutputStream());
            request.writeObject(arguments.toArray(String[]::new));
            request.flush();
            return (Outcome) new ObjectInputStream(process.getInputStream()).readObject();
        } catch (IOException | ClassNotFoundException e) {
            process.destroy();
            process = null;
            throw new IOException("no answer from " + command.get(0), e);
        }
    }
}
