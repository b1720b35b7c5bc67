package io.highwater.examples.loyalty;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.outbox.Outbox;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Awards points for purchases. The balance and its event are stored in the listener's transaction.
@Component
@KafkaListener(groupId = "loyalty-service", topics = Topics.ORDERS_EVENTS)
class PointsListener {
    static final String TOPIC = "loyalty_events";

    private final JdbcClient jdbc;
    private final Outbox outbox;

    PointsListener(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    @KafkaHandler
    void on(OrderConfirmed event) {
        add(event.userId(), event.totalCents() / 100);
    }

    @KafkaHandler
    void on(OrderReturned event) {
        add(event.userId(), -event.refundedCents() / 100);
    }

    private void add(String userId, long points) {
        var balance = jdbc.sql("""
            INSERT INTO account (user_id, points) VALUES (:user, :points)
            ON CONFLICT (user_id) DO UPDATE SET points = account.points + excluded.points
            RETURNING points\
            """)
                .param("user", userId)
                .param("points", points)
                .query(Long.class)
                .single();
        outbox.append(TOPIC, userId, new PointsChanged(userId, balance));
    }
}
