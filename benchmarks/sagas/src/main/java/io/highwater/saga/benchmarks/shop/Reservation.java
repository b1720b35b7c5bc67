package io.highwater.saga.benchmarks.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
class Reservation {
    @Id
    UUID orderId;

    String sku;
    int quantity;

    Reservation() {}

    Reservation(PlacedOrder order) {
        orderId = order.orderId();
        sku = order.sku();
        quantity = order.quantity();
    }
}
