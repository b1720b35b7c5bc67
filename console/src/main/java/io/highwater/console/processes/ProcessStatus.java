package io.highwater.console.processes;

/// One process of the platform.
///
/// @param pid 0 while it does not run
public record ProcessStatus(String name, State state, long pid) {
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
