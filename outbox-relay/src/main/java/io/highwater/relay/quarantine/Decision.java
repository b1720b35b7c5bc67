package io.highwater.relay.quarantine;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// An operator's decision about a quarantined row, stored as JSON in the decisions topic.
///
/// @param id the row's id
/// @param quarantinedAt distinguishes this occurrence from a later quarantine of the same row
/// @param source the row's source; null if the decision applies to every row with this id
/// @param topic the row's topic; null in the same case
public record Decision(
        String id,
        Action action,
        String reason,
        String operator,
        Instant at,
        Instant quarantinedAt,
        @Nullable String source,
        @Nullable String topic) {
    private static final Logger LOG = LoggerFactory.getLogger(Decision.class);

    public Decision {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(quarantinedAt, "quarantinedAt");
    }

    /// Creates a decision for every row with this id.
    public Decision(String id, Action action, String reason, String operator, Instant at, Instant quarantinedAt) {
        this(id, action, reason, operator, at, quarantinedAt, null, null);
    }

    /// Parses a record of the decisions topic, or logs that it is invalid.
    static Optional<Decision> of(ConsumerRecord<byte[], byte[]> record) {
        try {
            return Optional.ofNullable(record.value())
                    .map(json -> JsonMapper.shared().readValue(json, Decision.class));
        } catch (JacksonException _) {
            LOG.atWarn()
                    .addKeyValue("topic", record.topic())
                    .addKeyValue("offset", record.offset())
                    .log(
                            "the record at offset {} of {} is not a valid decision, and is skipped",
                            record.offset(),
                            record.topic());
            return Optional.empty();
        }
    }

    static Decision about(QuarantinedRow row, Action action, String reason, String operator, Instant at) {
        return new Decision(row.id(), action, reason, operator, at, row.at(), row.source(), row.topic());
    }

    /// Whether the decision applies to a row with its id. Version 1.0.0 stored an empty topic for binary rows.
    boolean covers(QuarantinedRow row) {
        return topic == null || row.goes(source, topic.isEmpty() ? row.topic() : topic);
    }

    /// An action on a quarantined row.
    public enum Action {
        /// Sends the row to its topic.
        @JsonProperty("redrive")
        REDRIVE,
        /// Resolves the row without sending it.
        @JsonProperty("discard")
        DISCARD
    }
}
