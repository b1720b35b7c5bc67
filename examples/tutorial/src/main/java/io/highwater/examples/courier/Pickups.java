package io.highwater.examples.courier;

import static io.highwater.contracts.Topics.SAGA_REPLIES;

import io.highwater.contracts.courier.Courier;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.participant.SagaSteps;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Books and cancels the pickup of orders, as their sagas command.
@Component
@EveryDelivery
@KafkaListener(groupId = "courier-service", topics = Courier.COMMANDS)
class Pickups {
    private static final int MAX_PIECES = 20;

    private final SagaSteps steps;
    private final JdbcClient jdbc;

    Pickups(SagaSteps steps, JdbcClient jdbc) {
        this.steps = steps;
        this.jdbc = jdbc;
    }

    @KafkaHandler
    void on(Courier.Book command) {
        steps.carryOut(SAGA_REPLIES, command.sagaId(), "book", Courier.Reply.class, () -> book(command));
    }

    @KafkaHandler
    void on(Courier.Cancel command) {
        var order = command.orderId();
        var reply = new Courier.Cancelled(order);
        steps.compensate(SAGA_REPLIES, command.sagaId(), "book", Courier.Reply.class, _ -> cancel(order), reply);
    }

    private Courier.Reply book(Courier.Book command) {
        if (command.pieces() > MAX_PIECES) {
            return new Courier.Refused(command.orderId(), "a courier carries at most " + MAX_PIECES + " pieces");
        }
        jdbc.sql("INSERT INTO pickup (order_id, pieces) VALUES (?, ?)")
                .params(command.orderId(), command.pieces())
                .update();
        return new Courier.Booked(command.orderId());
    }

    private void cancel(UUID order) {
        jdbc.sql("DELETE FROM pickup WHERE order_id = ?").param(order).update();
    }
}
