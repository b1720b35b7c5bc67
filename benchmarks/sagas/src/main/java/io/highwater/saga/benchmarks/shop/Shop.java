package io.highwater.saga.benchmarks.shop;

import static jakarta.persistence.LockModeType.PESSIMISTIC_WRITE;

import jakarta.persistence.EntityManager;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Inserts an order and executes its five steps. A repeated step would change the totals or violate a primary key.
@Service
@Transactional
public class Shop {
    private static final Logger LOG = LoggerFactory.getLogger(Shop.class);

    private final EntityManager entities;

    Shop(EntityManager entities) {
        this.entities = entities;
    }

    public void place(PlacedOrder placed, SagaStarter saga) {
        var order = new Order(placed);
        entities.persist(order);
        addHistory(order);
        saga.start(placed);
    }

    public void reserve(PlacedOrder order) {
        lock(Item.class, order.sku()).reserved += order.quantity();
        entities.persist(new Reservation(order));
        LOG.info("{} reserved", order.orderId());
    }

    public void authorize(PlacedOrder order) {
        lock(Customer.class, order.userId()).authorizedCents += order.totalCents();
        entities.persist(new Payment(order));
        LOG.info("{} authorized", order.orderId());
    }

    public void capture(PlacedOrder order) {
        var payment = lock(Payment.class, order.orderId());
        var customer = lock(Customer.class, payment.userId);
        customer.authorizedCents -= payment.amountCents;
        customer.capturedCents += payment.amountCents;
        payment.state = "CAPTURED";
        LOG.info("{} captured", order.orderId());
    }

    public void confirm(PlacedOrder placed) {
        var order = lock(Order.class, placed.orderId());
        order.status = "CONFIRMED";
        addHistory(order);
    }

    public void ship(PlacedOrder placed) {
        var order = lock(Order.class, placed.orderId());
        order.status = "SHIPPED";
        order.shippedAt = Instant.now();
        addHistory(order);
    }

    private <E> E lock(Class<E> type, Object id) {
        return entities.find(type, id, PESSIMISTIC_WRITE);
    }

    private void addHistory(Order order) {
        entities.persist(new OrderHistory(order));
        LOG.info("{} {}", order.id, order.status);
    }
}
