package io.highwater.outbox.internal.scheduling;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of scheduled messages.
///
/// @param pollInterval How often an idle instance polls for due messages, from 10 ms to a minute.
/// @param batchSize Maximum number of due messages that one transaction moves, from 1 to 10,000.
/// @param nameRetention How long a sent message's name is kept, to report a cancellation as too late. The audit
///     of operators' actions is kept as long. 0 is forever.
@ConfigurationProperties("highwater.outbox.scheduling")
public record SchedulingSettings(
        @DefaultValue("250ms") Duration pollInterval,
        @DefaultValue("1000") int batchSize,
        @DefaultValue("30d") Duration nameRetention) {
    public SchedulingSettings {
        require(
                pollInterval.compareTo(Duration.ofMillis(10)) >= 0
                        && pollInterval.compareTo(Duration.ofMinutes(1)) <= 0,
                "poll-interval must be from 10ms to 1m",
                pollInterval);
        require(batchSize >= 1 && batchSize <= 10_000, "batch-size must be from 1 to 10000", batchSize);
        require(!nameRetention.isNegative(), "name-retention must not be negative", nameRetention);
    }

    private static void require(boolean holds, String rule, Object value) {
        if (!holds) {
            throw new IllegalArgumentException("highwater.outbox.scheduling.%s, but is %s".formatted(rule, value));
        }
    }
}
