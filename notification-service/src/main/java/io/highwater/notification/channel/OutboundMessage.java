package io.highwater.notification.channel;

import java.time.Instant;
import java.util.UUID;

/// A message as it is passed to a provider.
///
/// @param deliveryId the idempotency key, which is the same for every attempt of a delivery
/// @param address the recipient, in the channel's address format
/// @param subject a single line; ignored by channels without subjects
/// @param attempt the attempt number, starting at 1
/// @param createdAt the delivery's creation time, which precedes all of its attempts
public record OutboundMessage(
        UUID deliveryId, String address, String subject, String body, int attempt, Instant createdAt) {
    /// Omits the address and body, which must not be logged.
    @Override
    public String toString() {
        return "OutboundMessage[%s, attempt %s]".formatted(deliveryId, attempt);
    }
}
