package io.highwater.saga.benchmarks.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
class Payment {
    @Id
    UUID orderId;

    String userId;
    long amountCents;
    String state;

    Payment() {}

    Payment(PlacedOrder order) {
        orderId = order.orderId();
        userId = order.userId();
        amountCents = order.totalCents();
        state = "AUTHORIZED";
    }
}
