package io.highwater.relay.quarantine;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Objects;

/// What an operator did with a quarantined row. Its JSON is a record of the topic of decisions.
///
/// @param id            the row's
/// @param quarantinedAt tells the row from the same one that is quarantined again later
public record Decision(String id, Action action, String reason, String operator, Instant at, Instant quarantinedAt) {
    public Decision {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(quarantinedAt, "quarantinedAt");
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
