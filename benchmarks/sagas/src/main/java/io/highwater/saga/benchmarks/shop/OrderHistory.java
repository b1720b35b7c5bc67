package io.highwater.saga.benchmarks.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
class OrderHistory {
    @Id
    UUID id;

    UUID orderId;
    String status;

    OrderHistory() {}

    OrderHistory(Order order) {
        id = UUID.randomUUID();
        orderId = order.id;
        status = order.status;
    }
}
