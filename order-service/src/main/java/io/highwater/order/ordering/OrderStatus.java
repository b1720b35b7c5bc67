package io.highwater.order.ordering;

/// The status of an order.
public enum OrderStatus {
    PENDING,
    CONFIRMED,
    SHIPPED,
    REJECTED,
    RETURNING,
    RETURNED,
    RETURN_REJECTED;

    /// Returns whether a saga is still running for the order, so that its status will change.
    public boolean isInProgress() {
        return this == PENDING || this == CONFIRMED || this == RETURNING;
    }
}
