package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.template.MessageText;
import io.highwater.outbox.MessageTypes;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;
import java.util.UUID;

/// A message and its recipient. Address and text follow the user's preferences; the other fields never change.
///
/// @param eventId the `ce_id` of the causing event
/// @param eventType the event's type with version, such as `OrderShipped.v1`
/// @param event the event's JSON payload; empty if an earlier release created the delivery
/// @param address stored before the provider is called, so that a message in doubt can be looked up
/// @param traceparent the W3C trace context of the event; empty if it was not traced
@Embeddable
public record Notification(
        @Column(updatable = false) String eventId,
        @Column(updatable = false) String eventType,
        @Column(updatable = false) String event,
        @Column(updatable = false) UUID orderId,
        @Column(updatable = false) String userId,

        @Column(updatable = false) @Enumerated(EnumType.STRING)
        Channel channel,

        String address,
        @Embedded MessageText text,
        @Column(updatable = false) String traceparent,
        @Column(updatable = false) Instant createdAt) {
    /// Returns a copy for another channel and address, created at `now`.
    public Notification on(Channel other, String itsAddress, Instant now) {
        return new Notification(eventId, eventType, event, orderId, userId, other, itsAddress, text, traceparent, now);
    }

    Notification with(String newAddress, MessageText newText) {
        return new Notification(
                eventId, eventType, event, orderId, userId, channel, newAddress, newText, traceparent, createdAt);
    }

    /// Returns the event type without its version.
    public String eventName() {
        return MessageTypes.nameOf(eventType);
    }

    /// Returns a description for log lines, such as `e-mail to carol`.
    public String describe() {
        var kind = switch (channel) {
            case PUSH -> "push";
            case SMS -> "SMS";
            case EMAIL -> "e-mail";
        };
        return kind + " to " + userId;
    }

    /// Omits the address and body, which must not be logged.
    @Override
    public String toString() {
        return "Notification[%s %s %s]".formatted(eventId, eventType, channel);
    }
}
