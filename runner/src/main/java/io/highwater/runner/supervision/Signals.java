package io.highwater.runner.supervision;

import io.highwater.runner.PlatformException;
import io.highwater.runner.topology.Ports;
import java.io.IOException;

/// Sends signals to a running process.
public final class Signals {
    private Signals() {}

    /// Asks it to end in good order. PostgreSQL takes the usual SIGTERM as "stop when the last client has left" and
    /// refuses new clients. With services that keep their connections, it would never stop.
    public static void askToEnd(String process, ProcessHandle handle) {
        if (process.equals(Ports.POSTGRES)) {
            send("INT", handle);
        } else {
            handle.destroy();
        }
    }

    /// @param name without its `SIG`: `STOP`
    public static void send(String name, ProcessHandle handle) {
        try {
            // The shell's own kill: a minimal system has no program of that name.
            new ProcessBuilder("sh", "-c", "kill -s \"$1\" \"$2\"", "sh", name, String.valueOf(handle.pid()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new PlatformException("cannot send signals: " + e.getMessage(), e);
        }
    }
}
