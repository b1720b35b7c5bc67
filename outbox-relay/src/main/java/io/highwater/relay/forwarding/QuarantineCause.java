package io.highwater.relay.forwarding;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;

/// The reason why a row is quarantined instead of sent.
///
/// @param detail an explanation that helps the operator decide about the row
/// @param columns the row's readable columns by name
public record QuarantineCause(Reason reason, String detail, Map<String, String> columns) {
    public QuarantineCause {
        columns = Map.copyOf(columns);
    }

    /// The reason codes, as used in the quarantine record's header and in the metric's tag.
    public enum Reason {
        /// A column is missing, empty or in the wrong format.
        MALFORMED_ROW,
        /// The topic name is illegal, or is that of an internal topic.
        INVALID_TOPIC,
        /// The topic does not exist. The row is [held][HeldRows].
        UNKNOWN_TOPIC,
        /// The relay may not write to the topic. The row is [held][HeldRows].
        FORBIDDEN_TOPIC,
        /// The record is larger than the producer or the topic allows.
        TOO_LARGE,
        /// The broker rejected the record with a non-retriable error.
        REFUSED_BY_BROKER
    }

    /// Returns the reason if the record itself caused `failure`, or empty if the same record may succeed later.
    public static Optional<Reason> reasonOf(Throwable failure) {
        return switch (failure) {
            case RecordTooLargeException _, RecordBatchTooLargeException _ -> Optional.of(Reason.TOO_LARGE);
            case InvalidTopicException _ -> Optional.of(Reason.INVALID_TOPIC);
            case InvalidRecordException _, InvalidTimestampException _ -> Optional.of(Reason.REFUSED_BY_BROKER);
            default -> Optional.empty();
        };
    }
}
