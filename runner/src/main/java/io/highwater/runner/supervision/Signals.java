package io.highwater.runner.supervision;

import io.highwater.runner.PlatformException;
import io.highwater.runner.topology.Ports;
import java.io.IOException;

/// Sends signals to a running process.
public final class Signals {
    private Signals() {}

    /// Requests a graceful shutdown. PostgreSQL gets SIGINT: after SIGTERM it rejects new clients and waits for the
    /// existing ones, and so would never stop while services keep their connections.
    public static void askToEnd(String process, ProcessHandle handle) {
        if (process.equals(Ports.POSTGRES)) {
            send("INT", handle);
        } else {
            handle.destroy();
        }
    }

    /// @param name the signal name without `SIG`, such as `STOP`
    public static void send(String name, ProcessHandle handle) {
        try {
            // Use the shell builtin: a minimal system has no kill executable.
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
