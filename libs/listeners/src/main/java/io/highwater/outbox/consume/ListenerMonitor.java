package io.highwater.outbox.consume;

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

/// Watches whether the listener containers run. One may be unable to start (the client refuses a setting), or stop by
/// itself (an `Error` in a handler ends its thread for good). It is reported, and started again, each time after a
/// longer wait.
///
/// Thread-safety: [#startStopped] by one thread; [#stopped] by any.
final class ListenerMonitor {
    /// Applications set the level under this name.
    private static final Logger LOG = LoggerFactory.getLogger("io.highwater.outbox.consume.Listeners");

    private static final Duration FIRST_WAIT = Duration.ofSeconds(1);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final List<Watched> watched;
    private final Clock clock;

    ListenerMonitor(List<Listener> listeners, Clock clock) {
        this.watched = listeners.stream().map(Watched::new).toList();
        this.clock = clock;
    }

    /// @param healthy whether it runs, or was stopped on purpose
    /// @param restart ends what is left of it and starts it anew
    record Listener(String name, BooleanSupplier healthy, Runnable restart) {}

    /// Starts each for the first time.
    void start() {
        watched.forEach(Watched::start);
    }

    /// Those that should run and do not, by name, each with the reason.
    Map<String, String> stopped() {
        var reasons = new LinkedHashMap<String, String>();
        watched.forEach(each -> each.fault().ifPresent(reason -> reasons.put(each.listener.name(), reason)));
        return reasons;
    }

    /// Starts those again whose wait is over.
    void startStopped() {
        var now = clock.instant();
        watched.forEach(each -> each.look(now));
    }

    /// A listener and when it may be started again.
    private static final class Watched {
        private final Listener listener;
        private Duration wait = Duration.ZERO;
        private Instant notBefore = Instant.MIN;

        /// A container whose start has thrown calls itself running.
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
                // Long enough for what stopped it to happen again.
                if (!wait.isZero() && now.isAfter(notBefore.plus(LONGEST_WAIT))) {
                    wait = Duration.ZERO;
                }
            } else if (!now.isBefore(notBefore)) {
                wait = next(wait);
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
            } catch (RuntimeException e) { // the watch goes on, and tries again
                failedStart = "cannot start: "
                        + NestedExceptionUtils.getMostSpecificCause(e).getMessage();
                LOG.atError()
                        .addKeyValue("group", listener.name())
                        .log("the listener {} {}", listener.name(), failedStart);
            }
        }

        private static Duration next(Duration wait) {
            if (wait.isZero()) {
                return FIRST_WAIT;
            }
            var doubled = wait.multipliedBy(2);
            return doubled.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : doubled;
        }
    }
}
