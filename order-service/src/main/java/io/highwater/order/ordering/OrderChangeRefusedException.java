package io.highwater.order.ordering;

/// Thrown when an order cannot execute a saga's command. This indicates a bug, so the command becomes a dead letter.
public final class OrderChangeRefusedException extends RuntimeException {
    OrderChangeRefusedException(String message) {
        super(message);
    }
}
