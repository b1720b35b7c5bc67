package io.highwater.console.shop;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An order as the order service shows it.
///
/// @param detail why it, or its return, was rejected
public record Order(
        UUID orderId,
        String userId,
        String status,
        @Nullable String detail,
        long totalCents,
        List<Line> lines,
        Instant placedAt,
        @Nullable String trackingNumber,
        @Nullable Cancellation cancellation,
        List<Change> history) {
    public static final List<String> STATUSES =
            List.of("PENDING", "CONFIRMED", "SHIPPED", "REJECTED", "RETURNING", "RETURNED", "RETURN_REJECTED");

    /// What became of the wish to cancel it.
    public record Cancellation(String outcome) {}

    /// One article.
    public record Line(String sku, int quantity) {}

    /// When it reached a status.
    public record Change(String status, Instant at) {}

    public boolean isPending() {
        return status.equals("PENDING");
    }

    public boolean isCancellable() {
        return isPending() && cancellation == null;
    }

    public boolean isShipped() {
        return status.equals("SHIPPED");
    }

    public boolean isUnderWay() {
        return Set.of("PENDING", "CONFIRMED", "RETURNING").contains(status);
    }

    /// The random end of the id, as in the log. Its beginning is a time, which neighbours share.
    public String shortId() {
        return orderId.toString().substring(30);
    }
}
