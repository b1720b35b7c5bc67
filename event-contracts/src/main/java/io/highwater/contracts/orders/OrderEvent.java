package io.highwater.contracts.orders;

import java.util.UUID;

/// An event of the order service, published on [io.highwater.contracts.Topics#ORDERS_EVENTS].
public sealed interface OrderEvent
        permits OrderPlaced,
                OrderConfirmed,
                OrderShipped,
                OrderRejected,
                CancellationRequested,
                ReturnRequested,
                OrderReturned,
                ReturnRejected {
    UUID orderId();

    String userId();
}
