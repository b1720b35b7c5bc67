package io.highwater.console.service;

import io.highwater.console.access.Operator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The REST client of the outbox relay.
@HttpExchange(url = "/actuator", accept = "application/json")
public interface RelayClient {
    /// The relay's sources by name.
    record Sources(Map<String, Source> sources) {}

    /// The state of the source that reads one database's outbox.
    ///
    /// @param link the component that blocks its rows, such as `DATABASE`, `TOPIC`, `BROKER` or `STANDBY`
    /// @param completeUpTo every row before this time is proven to be in its topic or in the quarantine
    /// @param lagBytes the size of the unconfirmed WAL; null if unknown
    /// @param lagSeconds the age of the oldest row that was read but not acknowledged
    /// @param sent the number of rows sent since the relay started
    record Source(
            String state,
            @Nullable String detail,
            @Nullable String waiting,
            @Nullable String link,
            @Nullable Instant completeUpTo,
            @Nullable String delivery,
            @Nullable Long lagBytes,
            long lagSeconds,
            @Nullable String lastError,
            @Nullable Instant lastErrorAt,
            @Nullable Instant lastSentAt,
            long sent,
            int restarts,
            @Nullable String missingTopic) {
        public boolean isFlowing() {
            return state.equals("STREAMING") && waiting == null;
        }

        public boolean waitsForDatabase() {
            return "DATABASE".equals(link);
        }

        public boolean waitsForBroker() {
            return "BROKER".equals(link);
        }

        /// Whether another relay reads the outbox.
        public boolean isStandby() {
            return "STANDBY".equals(link);
        }

        /// A source is also `HALTING` while its engine restarts.
        public boolean isPaused() {
            return state.equals("HALTED") || "SOURCE".equals(link);
        }

        /// Returns the state to display.
        public String condition() {
            if (isPaused()) {
                return "PAUSED";
            }
            if (isStandby()) {
                return "STANDBY";
            }
            return waiting == null ? state : "WAITING";
        }

        /// Returns the relay's explanation of why no rows are sent, or an empty string.
        public String cause() {
            return Objects.toString(waiting, Objects.toString(detail, ""));
        }

        public Duration lag() {
            return Duration.ofSeconds(lagSeconds);
        }
    }

    /// The unresolved rows that the relay could not send.
    ///
    /// @param rows the oldest rows
    record Quarantine(long count, List<Row> rows) {
        public long more() {
            return count - rows.size();
        }
    }

    /// A quarantined row. Missing values, which may be why it was quarantined, are empty strings.
    ///
    /// @param reason a code, a colon and the details
    record Row(
            String id,
            String source,
            String topic,
            String key,
            String type,
            String reason,
            Instant at,
            String payload) {
        public String code() {
            return reason.split(": ", 2)[0];
        }

        public String detail() {
            return reason.substring(code().length()).replaceFirst("^: ", "");
        }
    }

    @GetExchange("/relay")
    Sources sources(Operator operator);

    /// @param request holds the `action`: `pause`, `resume` or `resnapshot`
    @PostExchange("/relay/{source}")
    void act(Operator operator, @PathVariable String source, @RequestBody Map<String, String> request);

    @GetExchange("/quarantine")
    Quarantine quarantine(Operator operator, @RequestParam int limit);

    /// @param request holds the `action` (`redrive` or `discard`), the `reason` and the `operator`
    @PostExchange("/quarantine/{id}")
    void decide(Operator operator, @PathVariable String id, @RequestBody Map<String, String> request);
}
