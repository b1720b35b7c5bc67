package io.highwater.console.shop;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An order as the order service reports it.
///
/// @param reason the code of a rejection
/// @param detail why the order or its return was rejected
public record Order(
        UUID orderId,
        String userId,
        String status,
        @Nullable String reason,
        @Nullable String detail,
        long totalCents,
        List<Line> lines,
        Instant placedAt,
        @Nullable String trackingNumber,
        @Nullable Cancellation cancellation,
        List<Change> history) {
    public static final List<String> STATUSES =
            List.of("PENDING", "CONFIRMED", "SHIPPED", "REJECTED", "RETURNING", "RETURNED", "RETURN_REJECTED");

    /// The outcome of a cancellation request.
    public record Cancellation(String outcome, @Nullable Boolean byOperator) {}

    public record Line(String sku, int quantity) {}

    /// The time at which the order reached a status.
    public record Change(String status, Instant at) {}

    public boolean isPending() {
        return status.equals("PENDING");
    }

    public boolean isCancellable() {
        return isPending() && cancellation == null;
    }

    /// Whether a cancellation was requested, or an operator has compensated the saga.
    public boolean isCancelled() {
        return cancellation != null || "CANCELLED".equals(reason);
    }

    public boolean isSentBack() {
        return status.equals("RETURNING") || status.equals("RETURNED");
    }

    public boolean isShipped() {
        return status.equals("SHIPPED");
    }

    public boolean isUnderWay() {
        return Set.of("PENDING", "CONFIRMED", "RETURNING").contains(status);
    }

    /// Returns the id's random suffix, as in the logs. The prefix is a timestamp that consecutive orders share.
    public String shortId() {
        return orderId.toString().substring(30);
    }
}
