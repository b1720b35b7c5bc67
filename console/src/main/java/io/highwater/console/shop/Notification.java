package io.highwater.console.shop;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// One message to a customer on one channel.
///
/// @param eventId the event that it tells of
/// @param address masked by the service
public record Notification(
        UUID deliveryId,
        UUID orderId,
        String userId,
        String eventId,
        String type,
        String channel,
        String address,
        String status,
        List<Attempt> attempts,
        Instant createdAt) {
    /// One call of the provider.
    public record Attempt(int number, Instant at, String outcome, String cause) {}

    /// Of the last attempt; "" before the first.
    public String cause() {
        return attempts.isEmpty() ? "" : attempts.getLast().cause;
    }
}
