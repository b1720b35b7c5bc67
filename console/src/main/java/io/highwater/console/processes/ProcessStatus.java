package io.highwater.console.processes;

/// One process of the platform.
///
/// @param pid 0 while it does not run
/// @param hasConsole whether the console itself runs in it, and so could not start it again
public record ProcessStatus(String name, State state, long pid, boolean hasConsole) {
    /// Of a process beside the console.
    public ProcessStatus(String name, State state, long pid) {
        this(name, state, pid, false);
    }

    /// How it is.
    public enum State {
        HEALTHY,
        /// It runs, but is starting or misses another process.
        NOT_READY,
        /// The runner is about to start it.
        RESTARTING,
        KEPT_DOWN
    }

    public boolean isKeptDown() {
        return state == State.KEPT_DOWN;
    }
}
