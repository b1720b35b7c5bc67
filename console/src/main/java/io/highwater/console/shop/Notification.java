package io.highwater.console.shop;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// One message to a customer on one channel.
///
/// @param eventId the id of the event that triggered it
/// @param address the recipient's address, masked by the service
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

    /// Returns the last attempt's failure cause, or an empty string before the first attempt.
    public String cause() {
        return attempts.isEmpty() ? "" : attempts.getLast().cause;
    }
}
