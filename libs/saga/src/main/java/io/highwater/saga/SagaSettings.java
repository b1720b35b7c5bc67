package io.highwater.saga;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.saga`. Timeouts and retries are part of each saga's definition.
///
/// @param group Consumer group that reads the replies. No other listener may use it. Defaults to the application's name
///     followed by "-sagas".
/// @param scanInterval How often deadlines are checked.
/// @param grace How long replies are consumed after startup before deadlines are checked.
/// @param metricsInterval How often the gauges are read from the database.
/// @param keep How long an ended saga and its timeline are stored; 0 is forever. At least 14 days, or a redelivered
///     message would start the saga again.
/// @param allowStranded Whether the application starts although running sagas lack their definition. They are logged,
///     and wait until the definition is restored.
/// @param businessKeyName Name of the business key in the MDC and in the operator endpoints.
/// @param logBusinessKey Whether each log message about a saga ends with its type and business key. Not needed with a
///     log pattern that prints the key from the MDC.
/// @param maxDeadlineDelay Maximum time that a deadline waits for the consumer group to read earlier messages.
/// @param keepEarly How long a reply is kept if its saga has not started. A cancellation is kept until it does.
/// @param localThreads Number of local steps that run at once, each with a database connection. Half of the threads are
///     reserved for steps that have no thread yet.
@ConfigurationProperties("highwater.saga")
public record SagaSettings(
        @Nullable String group,
        @DefaultValue("500ms") Duration scanInterval,
        @DefaultValue("10s") Duration grace,
        @DefaultValue("10s") Duration metricsInterval,
        @DefaultValue("365d") Duration keep,
        @DefaultValue("false") boolean allowStranded,
        @DefaultValue("businessKey") String businessKeyName,
        @DefaultValue("true") boolean logBusinessKey,
        @DefaultValue("2m") Duration maxDeadlineDelay,
        @DefaultValue("14d") Duration keepEarly,
        @DefaultValue("4") int localThreads) {
    public SagaSettings {
        Expiry.requireLongerThanInbox("highwater.saga.keep", keep);
        if (scanInterval.toMillis() < 1 || metricsInterval.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "highwater.saga.scan-interval and metrics-interval must be at least 1ms");
        }
        if (Stream.of(maxDeadlineDelay, keepEarly).anyMatch(time -> time.isNegative() || time.toDays() > 365)) {
            throw new IllegalArgumentException(
                    "highwater.saga.max-deadline-delay and keep-early must be from 0 to 365d");
        }
        if (localThreads < 1) {
            throw new IllegalArgumentException("highwater.saga.local-threads must be at least 1");
        }
        if (businessKeyName.isBlank()) {
            throw new IllegalArgumentException("highwater.saga.business-key-name must not be empty");
        }
    }

    String groupOf(String application) {
        return group == null || group.isBlank() ? application + "-sagas" : group;
    }
}
