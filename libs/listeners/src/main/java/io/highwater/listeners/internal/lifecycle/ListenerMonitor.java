package io.highwater.listeners.internal.lifecycle;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.backoff.BackOffExecution;
import org.springframework.util.backoff.ExponentialBackOff;

/// Reports and restarts listener containers that are not running, with exponential back-off. A container can fail to
/// start (the client rejects a setting), or stop by itself (an `Error` in a handler ends its thread).
///
/// Thread-safety: [#startStopped] by one thread; [#stopped] by any.
final class ListenerMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerMonitor.class);

    private static final Duration FIRST_WAIT = Duration.ofSeconds(1);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final List<Watched> watched;
    private final Clock clock;

    ListenerMonitor(List<Listener> listeners, Clock clock) {
        this.watched = listeners.stream().map(Watched::new).toList();
        this.clock = clock;
    }

    /// @param healthy whether the container is running, or was stopped on purpose
    /// @param restart stops the container and starts it again
    record Listener(String name, BooleanSupplier healthy, Runnable restart) {}

    /// Starts each listener for the first time.
    void start() {
        watched.forEach(Watched::start);
    }

    /// Returns the name of each listener that should be running and is not, with the reason.
    Map<String, String> stopped() {
        var reasons = new LinkedHashMap<String, String>();
        watched.forEach(each -> each.fault().ifPresent(reason -> reasons.put(each.listener.name(), reason)));
        return reasons;
    }

    /// Restarts the stopped listeners whose back-off has elapsed.
    void startStopped() {
        var now = clock.instant();
        watched.forEach(each -> each.look(now));
    }

    /// A listener with its restart back-off.
    private static final class Watched {
        private final Listener listener;
        private BackOffExecution waits = newWaits();
        private Instant notBefore = Instant.MIN;

        /// The reason why the last start failed, or null. A container claims to run even after a failed start.
        private volatile @Nullable String failedStart;

        Watched(Listener listener) {
            this.listener = listener;
        }

        Optional<String> fault() {
            return Optional.ofNullable(failedStart)
                    .or(() -> listener.healthy().getAsBoolean() ? Optional.empty() : Optional.of("stopped by itself"));
        }

        void look(Instant now) {
            if (fault().isEmpty()) {
                // Reset the back-off only after a run that was long enough for the failure to recur.
                if (now.minus(LONGEST_WAIT).isAfter(notBefore)) {
                    waits = newWaits();
                }
            } else if (!now.isBefore(notBefore)) {
                var wait = Duration.ofMillis(waits.nextBackOff());
                notBefore = now.plus(wait);
                LOG.atError()
                        .addKeyValue("group", listener.name())
                        .addKeyValue("nextTryMs", wait.toMillis())
                        .log(
                                "the listener {} does not run; starting it again, and if that fails, in {} ms",
                                listener.name(),
                                wait.toMillis());
                start();
            }
        }

        void start() {
            try {
                listener.restart().run();
                failedStart = null;
            } catch (RuntimeException e) { // the monitor continues, and retries the start
                failedStart = "cannot start: "
                        + NestedExceptionUtils.getMostSpecificCause(e).getMessage();
                LOG.atError()
                        .addKeyValue("group", listener.name())
                        .log("the listener {} {}", listener.name(), failedStart);
            }
        }

        private static BackOffExecution newWaits() {
            var backOff = new ExponentialBackOff(FIRST_WAIT.toMillis(), 2);
            backOff.setMaxInterval(LONGEST_WAIT.toMillis());
            return backOff.start();
        }
    }
}
