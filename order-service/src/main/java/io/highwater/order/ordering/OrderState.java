package io.highwater.order.ordering;

/// The state of an order: its status, and the data that belongs to that status.
///
/// ```
/// PENDING ──confirm──▶ CONFIRMED ──ship──▶ SHIPPED ──request return──▶ RETURNING ──complete──▶ RETURNED
///    └─────reject────▶ REJECTED                                            └─────reject──────▶ RETURN_REJECTED
/// ```
///
/// `PENDING` and `RETURNING` are semantic locks: while a saga runs, the customer can only request a change from it.
public sealed interface OrderState {
    OrderStatus status();

    /// The order saga is running.
    record Pending() implements OrderState {
        @Override
        public OrderStatus status() {
            return OrderStatus.PENDING;
        }
    }

    /// The order is paid, and its stock is reserved.
    record Confirmed() implements OrderState {
        @Override
        public OrderStatus status() {
            return OrderStatus.CONFIRMED;
        }
    }

    /// Final state of a refused or cancelled order. `reason` is an upper-case code, `detail` is human-readable.
    record Rejected(String reason, String detail) implements OrderState {
        /// The reason code of an order that the customer cancelled.
        static final String CANCELLED = "CANCELLED";

        @Override
        public OrderStatus status() {
            return OrderStatus.REJECTED;
        }
    }

    /// Any state of an order that has left the warehouse.
    sealed interface Sent extends OrderState {
        String trackingNumber();
    }

    /// The order is in transit or delivered.
    record Shipped(String trackingNumber) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.SHIPPED;
        }
    }

    /// The return saga is running. `why` is the customer's free text, and may be empty.
    record Returning(String trackingNumber, String why) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.RETURNING;
        }
    }

    /// Final state of an order that was refunded and restocked.
    record Returned(String trackingNumber, String why) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.RETURNED;
        }
    }

    /// Final state after a rejected return. `reason` is an upper-case code, `detail` is human-readable.
    record ReturnRejected(String trackingNumber, String reason, String detail) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.RETURN_REJECTED;
        }
    }
}
