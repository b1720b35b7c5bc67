package io.highwater.relay.quarantine;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What an operator did with a quarantined row. Its JSON is a record of the topic of decisions.
///
/// @param id            the row's
/// @param quarantinedAt tells the row from the same one that is quarantined again later
/// @param source        the row's; null if the decision holds for every row with this id
/// @param topic         the row's; null likewise
public record Decision(
        String id,
        Action action,
        String reason,
        String operator,
        Instant at,
        Instant quarantinedAt,
        @Nullable String source,
        @Nullable String topic) {
    public Decision {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(quarantinedAt, "quarantinedAt");
    }

    /// A decision for every row with this id.
    public Decision(String id, Action action, String reason, String operator, Instant at, Instant quarantinedAt) {
        this(id, action, reason, operator, at, quarantinedAt, null, null);
    }

    static Decision about(QuarantinedRow row, Action action, String reason, String operator, Instant at) {
        return new Decision(row.id(), action, reason, operator, at, row.at(), row.source(), row.topic());
    }

    /// Whether it holds for this row, which has its id. A relay of 1.0.0 has stored an empty topic for a binary row.
    boolean covers(QuarantinedRow row) {
        return topic == null || row.goes(source, topic.isEmpty() ? row.topic() : topic);
    }

    /// What can be done with a row.
    public enum Action {
        /// Send it to its topic.
        @JsonProperty("redrive")
        REDRIVE,
        /// Never send it.
        @JsonProperty("discard")
        DISCARD
    }
}
