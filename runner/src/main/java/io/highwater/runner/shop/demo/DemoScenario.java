package io.highwater.runner.shop.demo;

import java.util.List;

/// One order of the demo, with its expected outcome.
///
/// @param status the order's final status
/// @param reason the rejection reason, or an empty string
/// @param sagaPasses the entries that the saga's timeline must contain
/// @param smsIsRetried whether the SMS must fail at first and be delivered later
/// @param comesBack whether the customer returns the order after it is shipped
record DemoScenario(
        String title,
        String userId,
        String sku,
        int quantity,
        String status,
        String reason,
        List<String> sagaPasses,
        boolean smsIsRetried,
        boolean comesBack) {

    static final List<DemoScenario> ALL = List.of(
            new DemoScenario(
                    "a book for alice: everything goes well",
                    "alice",
                    "book",
                    1,
                    "SHIPPED",
                    "",
                    List.of("StockReserved", "PaymentAuthorized", "PaymentCaptured", "OrderConfirmed", "OrderShipped"),
                    false,
                    false),
            new DemoScenario(
                    "a unicorn for bob: out of stock",
                    "bob",
                    "unicorn",
                    1,
                    "REJECTED",
                    "OUT_OF_STOCK",
                    List.of("StockRejected", "REJECTED"),
                    false,
                    false),
            new DemoScenario(
                    "a lamp for carol: her credit does not suffice, the lamp goes back",
                    "carol",
                    "lamp",
                    1,
                    "REJECTED",
                    "CREDIT_EXCEEDED",
                    List.of("StockReserved", "PaymentDeclined", "StockReleased", "REJECTED"),
                    false,
                    false),
            new DemoScenario(
                    "a book for dave: his SMS provider fails at first",
                    "dave",
                    "book",
                    1,
                    "SHIPPED",
                    "",
                    List.of("StockReserved", "PaymentCaptured", "OrderShipped"),
                    true,
                    false),
            new DemoScenario(
                    "a lamp for bob: he sends it back, and gets his money",
                    "bob",
                    "lamp",
                    1,
                    "SHIPPED",
                    "",
                    List.of("PaymentCaptured", "OrderShipped"),
                    false,
                    true));
}
