package io.highwater.order.ordering;

/// How far an order has come.
public enum OrderStatus {
    PENDING,
    CONFIRMED,
    SHIPPED,
    REJECTED,
    RETURNING,
    RETURNED,
    RETURN_REJECTED;

    /// True while a saga works on the order, so that it changes by itself.
    public boolean isInProgress() {
        return this == PENDING || this == CONFIRMED || this == RETURNING;
    }
}
