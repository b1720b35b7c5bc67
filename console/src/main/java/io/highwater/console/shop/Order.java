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
        List<Change> history) {
    /// One article.
    public record Line(String sku, int quantity) {}

    /// When it reached a status.
    public record Change(String status, Instant at) {}

    public boolean isShipped() {
        return status.equals("SHIPPED");
    }

    public boolean isUnderWay() {
        return Set.of("PENDING", "CONFIRMED", "RETURNING").contains(status);
    }

    /// The random end of the id. Its beginning is a time, which neighbours share.
    public String shortId() {
        return orderId.toString().substring(28);
    }
}
