package io.highwater.outbox;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs one line when a dependency goes down and one when it recovers, but nothing for the attempts in between.
///
/// Thread-safety: any thread.
public final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);

    private final String what;
    private boolean down;
    private String reason = "";

    /// @param what the dependency with its address, such as `PostgreSQL at localhost:15432`
    public OutageLog(String what) {
        this.what = what;
    }

    public synchronized void down(String cause) {
        reason = cause;
        if (!down) {
            down = true;
            LOG.atWarn().addKeyValue("error", cause).log("waiting for {}: {}", what, LogText.of(cause));
        }
    }

    /// Reports an outage like [#down], but logs again whenever the reason changes, so its text must be stable.
    public synchronized void because(String why) {
        if (!down || !why.equals(reason)) {
            down = true;
            reason = why;
            LOG.atWarn().log("waiting for {}: {}", what, why);
        }
    }

    /// Returns the dependency and the latest reason for its outage, or empty while it is available.
    public synchronized Optional<String> waitingFor() {
        return down ? Optional.of(describe(reason)) : Optional.empty();
    }

    /// Returns the dependency with a reason for its outage.
    public String describe(String why) {
        return "%s: %s".formatted(what, why);
    }

    public synchronized void up() {
        if (down) {
            down = false;
            reason = "";
            LOG.atInfo().log("{} is back", what);
        }
    }
}
