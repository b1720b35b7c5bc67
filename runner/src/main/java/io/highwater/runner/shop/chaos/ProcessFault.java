package io.highwater.runner.shop.chaos;

import java.time.Duration;

/// A fault that is injected into a process.
///
/// @param at    since the first order
/// @param pause how long the process stands still; nothing unless [Kind#PAUSE]
record ProcessFault(Duration at, String process, Kind kind, Duration pause) {
    enum Kind {
        /// kill -9.
        KILL,
        /// An orderly stop; started again at once.
        RESTART,
        /// Stands still as if its machine were frozen: neither answers nor hangs up.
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
