package io.highwater.examples.trips;

import static io.highwater.examples.trips.Messages.COMMANDS;
import static io.highwater.examples.trips.Messages.REPLIES;

import io.highwater.examples.trips.Messages.Book;
import io.highwater.examples.trips.Messages.Booked;
import io.highwater.examples.trips.Messages.Cancel;
import io.highwater.examples.trips.Messages.CancelHotel;
import io.highwater.examples.trips.Messages.Cancelled;
import io.highwater.examples.trips.Messages.Charge;
import io.highwater.examples.trips.Messages.Charged;
import io.highwater.examples.trips.Messages.Declined;
import io.highwater.examples.trips.Messages.Reply;
import io.highwater.examples.trips.Messages.SoldOut;
import io.highwater.outbox.participant.SagaSteps;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// The participants: the airline, the hotel, the car rental and the bank. Each would be a service with a topic and a
/// database of its own. [SagaSteps] keeps the hotels of one trip apart, although they share the step name `hotel`.
@Component
@KafkaListener(groupId = "partners", topics = COMMANDS)
class ParticipantListener {
    private static final long CREDIT_CENTS = 500_000;

    private final SagaSteps steps;
    private final JdbcClient jdbc;

    ParticipantListener(SagaSteps steps, JdbcClient jdbc) {
        this.steps = steps;
        this.jdbc = jdbc;
    }

    @KafkaHandler
    void on(Book command) {
        steps.executeOnce(REPLIES, command.sagaId(), command.item(), Reply.class, () -> book(command));
    }

    @KafkaHandler
    void on(Cancel command) {
        steps.compensate(REPLIES, command.sagaId(), command.item(), Reply.class, this::cancel, new Cancelled());
    }

    @KafkaHandler
    void on(CancelHotel command) {
        steps.compensate(
                REPLIES, command.sagaId(), "hotel", Reply.class, _ -> delete(command.number()), new Cancelled());
    }

    @KafkaHandler
    void on(Charge command) {
        steps.executeOnce(
                REPLIES,
                command.sagaId(),
                "charge",
                Reply.class,
                () -> command.cents() <= CREDIT_CENTS ? new Charged() : new Declined("over the limit"));
    }

    private Reply book(Book command) {
        if (command.item().equals("hotel") && command.destination().equals("Antarctica")) {
            return new SoldOut(command.item());
        }
        var number = UUID.randomUUID();
        jdbc.sql("INSERT INTO booking VALUES (?, ?, ?)")
                .params(number, command.trip(), command.item())
                .update();
        return new Booked(number);
    }

    private void cancel(Reply toTheBooking) {
        if (toTheBooking instanceof Booked(var number)) {
            delete(number);
        }
    }

    private void delete(UUID number) {
        jdbc.sql("DELETE FROM booking WHERE number = ?").param(number).update();
    }
}
