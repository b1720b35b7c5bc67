package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.template.Text;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;
import java.util.UUID;

/// The message and its recipient: everything about a delivery that never changes.
///
/// @param eventId     `ce_id` of the event that caused it
/// @param eventType   its type with version, `OrderShipped.v1`
/// @param address     as it was when the event arrived
/// @param traceparent W3C trace context of the event's handling; empty when not traced
@Embeddable
public record Notice(
        @Column(updatable = false) String eventId,
        @Column(updatable = false) String eventType,
        @Column(updatable = false) UUID orderId,
        @Column(updatable = false) String userId,

        @Column(updatable = false) @Enumerated(EnumType.STRING)
        Channel channel,

        @Column(updatable = false) String address,
        @Embedded Text text,
        @Column(updatable = false) String traceparent,
        @Column(updatable = false) Instant createdAt) {
    /// The same news on another channel.
    Notice on(Channel other, String itsAddress, Instant now) {
        return new Notice(eventId, eventType, orderId, userId, other, itsAddress, text, traceparent, now);
    }

    /// For the log: `e-mail to carol`.
    String inWords() {
        var kind = switch (channel) {
            case PUSH -> "push";
            case SMS -> "SMS";
            case EMAIL -> "e-mail";
        };
        return kind + " to " + userId;
    }

    /// Without address and body, which must not reach a log.
    @Override
    public String toString() {
        return "Notice[%s %s %s]".formatted(eventId, eventType, channel);
    }
}
