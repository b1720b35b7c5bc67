package io.highwater.runner.chaos;

import java.time.Duration;

/// A fault that is injected into a process.
///
/// @param at the time since the first unit of work
/// @param pause how long the process is suspended; zero unless the kind is [Kind#PAUSE]
record ProcessFault(Duration at, String process, Kind kind, Duration pause) {
    enum Kind {
        /// A SIGKILL.
        KILL,
        /// A graceful shutdown, followed by an immediate restart.
        RESTART,
        /// A SIGSTOP, like a frozen machine: the process neither responds nor closes its connections.
        PAUSE,
        /// A service is restarted while its database is down.
        OUTAGE
    }

    @Override
    public String toString() {
        return switch (kind) {
            case KILL -> "killed " + process;
            case RESTART -> "restarted " + process;
            case OUTAGE -> "restarted %s while its database is down".formatted(process);
            case PAUSE -> "paused %s for %s s".formatted(process, pause.toSeconds());
        };
    }
}
