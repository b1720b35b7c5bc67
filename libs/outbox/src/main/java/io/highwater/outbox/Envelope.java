package io.highwater.outbox;

import java.time.Instant;

/// A received message with its undecoded payload, its CloudEvents attributes, and its topic, partition and offset.
///
/// @param id the deduplication key: `ce_id`, or the value selected by the listener's `@RecordMapping`
/// @param type the name and major version, such as `BookLent.v1`
/// @param source the producer, such as `/library`
/// @param subject the entity that the message is about; empty if the producer set none
/// @param time when the message was produced; the record's timestamp if the producer set none
/// @param correlationId the id of the business process; the message's own id if it starts one
/// @param causationId the id of the message that caused this one; empty if there is none
/// @param traceparent the producer's W3C trace context; empty if it was not traced
/// @param key the record key; empty if there is none
/// @param payload the record value; empty if there is none. It is not copied, so treat it as read-only
@SuppressWarnings("ArrayRecordComponent") // Envelopes are never compared, so array equality does not matter.
public record Envelope(
        String id,
        String type,
        String source,
        String subject,
        Instant time,
        String correlationId,
        String causationId,
        String traceparent,
        String key,
        byte[] payload,
        String topic,
        int partition,
        long offset) {

    /// Returns the topic, partition and offset for display, such as `loans-3@42`.
    public String position() {
        return topic + "-" + partition + "@" + offset;
    }
}
