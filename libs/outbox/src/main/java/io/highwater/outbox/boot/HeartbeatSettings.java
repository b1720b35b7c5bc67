package io.highwater.outbox.boot;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of the heartbeats in open transactions.
///
/// @param timeout Idle time after which PostgreSQL terminates a transaction of this instance, from 1s to 1h. 0 disables
///     it. Defaults to 15s, or to 0 under a debugger.
/// @param allTransactions Whether the timeout also applies to the application's own transactions, in addition to those
///     of listeners and sagas.
@ConfigurationProperties("highwater.jdbc.heartbeat")
record HeartbeatSettings(
        @Nullable Duration timeout, @DefaultValue("false") boolean allTransactions) {
    HeartbeatSettings {
        if (timeout != null && !timeout.isZero() && (timeout.toSeconds() < 1 || timeout.toSeconds() > 3_600)) {
            throw new IllegalArgumentException(
                    "highwater.jdbc.heartbeat.timeout must be 0, or from 1s to 1h, but is " + timeout);
        }
    }

    Duration timeoutOrDefault() {
        if (timeout != null) {
            return timeout;
        }
        return isDebugged() ? Duration.ZERO : Duration.ofSeconds(15);
    }

    /// Detects a debugger, whose breakpoints would also suspend the heartbeats.
    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith("-agentlib:jdwp") || argument.startsWith("-Xrunjdwp"));
    }
}
