package io.highwater.order.ordering;

/// What is known of an order in each status.
///
/// ```
/// PENDING ──confirm──▶ CONFIRMED ──ship──▶ SHIPPED ──ask for return──▶ RETURNING ──complete──▶ RETURNED
///    └─────reject────▶ REJECTED                                            └─────reject──────▶ RETURN_REJECTED
/// ```
///
/// `PENDING` and `RETURNING` are semantic locks: a saga runs, and what the customer wants meanwhile is a request to it.
public sealed interface OrderState {
    OrderStatus status();

    /// Its saga runs.
    record Pending() implements OrderState {
        @Override
        public OrderStatus status() {
            return OrderStatus.PENDING;
        }
    }

    /// Paid, and its stock is set aside.
    record Confirmed() implements OrderState {
        @Override
        public OrderStatus status() {
            return OrderStatus.CONFIRMED;
        }
    }

    /// Refused or cancelled; final. `reason` is an upper-case code, `detail` is for people.
    record Rejected(String reason, String detail) implements OrderState {
        /// The reason when it was the customer's request.
        static final String CANCELLED = "CANCELLED";

        @Override
        public OrderStatus status() {
            return OrderStatus.REJECTED;
        }
    }

    /// Left the warehouse.
    sealed interface Sent extends OrderState {
        String trackingNumber();
    }

    /// With the customer, or on its way.
    record Shipped(String trackingNumber) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.SHIPPED;
        }
    }

    /// The customer sends it back, and the return's saga runs. `why` is in the customer's words and may be empty.
    record Returning(String trackingNumber, String why) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.RETURNING;
        }
    }

    /// Back on the shelf, and paid back; final.
    record Returned(String trackingNumber, String why) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.RETURNED;
        }
    }

    /// Stays with the customer; final. `reason` is an upper-case code, `detail` is for people.
    record ReturnRejected(String trackingNumber, String reason, String detail) implements Sent {
        @Override
        public OrderStatus status() {
            return OrderStatus.RETURN_REJECTED;
        }
    }
}
