package io.highwater.saga.benchmarks.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Entity
@Table(name = "orders")
class Order {
    @Id
    UUID id;

    String userId;
    String sku;
    int quantity;
    long totalCents;
    String status;
    Instant placedAt;

    @Nullable
    Instant shippedAt;

    Order() {}

    Order(PlacedOrder placed) {
        id = placed.orderId();
        userId = placed.userId();
        sku = placed.sku();
        quantity = placed.quantity();
        totalCents = placed.totalCents();
        status = "PENDING";
        placedAt = Instant.now();
    }
}
