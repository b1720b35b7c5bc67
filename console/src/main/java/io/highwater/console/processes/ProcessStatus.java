package io.highwater.console.processes;

/// The status of one process of the platform.
///
/// @param pid 0 if the process is not running
/// @param hasConsole whether the console runs in this process, and therefore could not restart it
public record ProcessStatus(String name, State state, long pid, boolean hasConsole) {
    /// Creates the status of a process that does not host the console.
    public ProcessStatus(String name, State state, long pid) {
        this(name, state, pid, false);
    }

    public enum State {
        HEALTHY,
        /// The process is running, but is still starting or lacks a dependency.
        NOT_READY,
        /// The runner is about to start the process.
        RESTARTING,
        KEPT_DOWN
    }

    public boolean isKeptDown() {
        return state == State.KEPT_DOWN;
    }
}
