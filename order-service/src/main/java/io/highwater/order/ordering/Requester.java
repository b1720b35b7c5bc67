package io.highwater.order.ordering;

import org.jspecify.annotations.Nullable;

/// Who asks to cancel or return an order, and why.
///
/// @param operator null for the customer
/// @param reason free text; may be empty
public record Requester(@Nullable String operator, String reason) {
    public static Requester customer(String reason) {
        return new Requester(null, reason);
    }

    /// Returns what the customer may read. An operator's reason is meant for colleagues.
    String publicReason() {
        return operator == null ? reason : "";
    }

    @Nullable
    String note() {
        return operator == null ? null : reason;
    }

    String nameFor(Order order) {
        return operator == null ? order.userId() : "the operator " + operator;
    }
}
