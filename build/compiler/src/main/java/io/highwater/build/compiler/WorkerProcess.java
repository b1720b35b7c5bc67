package io.highwater.build.compiler;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Maven's handle to a [Worker] process, which starts with the first compilation and restarts if it has exited.
///
/// Thread-safety: safe; one compilation at a time.
final class WorkerProcess {
    private final List<String> command;
    private @Nullable Process process;

    WorkerProcess(List<String> command) {
        this.command = List.copyOf(command);
    }

    /// Returns the jar or folder that contains [Worker].
    static String ownClasses() {
        var location = Worker.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(location.toString())).toString();
    }

    /// @param arguments javac arguments, with absolute paths
    /// @throws IOException if the process cannot be started, or exits without a response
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
