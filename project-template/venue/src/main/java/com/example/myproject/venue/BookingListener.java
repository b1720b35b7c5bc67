package com.example.myproject.venue;

import static com.example.myproject.contracts.VenueMessages.COMMANDS;
import static com.example.myproject.contracts.VenueMessages.EVENTS;
import static com.example.myproject.contracts.VenueMessages.REPLIES;

import com.example.myproject.contracts.VenueMessages.Book;
import com.example.myproject.contracts.VenueMessages.Booked;
import com.example.myproject.contracts.VenueMessages.BookingChanged;
import com.example.myproject.contracts.VenueMessages.Cancel;
import com.example.myproject.contracts.VenueMessages.Cancelled;
import com.example.myproject.contracts.VenueMessages.Refused;
import com.example.myproject.contracts.VenueMessages.Reply;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.participant.SagaSteps;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Handles a saga step and its compensation. Each handler runs in one transaction with its event and its reply.
@Component
@KafkaListener(groupId = "${spring.application.name}", topics = COMMANDS)
class BookingListener {
    private static final Logger LOG = LoggerFactory.getLogger(BookingListener.class);
    private static final String STEP = "book";
    private static final int MAX_QUANTITY = 20;

    private final BookingRepository bookings;
    private final SagaSteps steps;
    private final Outbox outbox;

    BookingListener(BookingRepository bookings, SagaSteps steps, Outbox outbox) {
        this.bookings = bookings;
        this.steps = steps;
        this.outbox = outbox;
    }

    /// Executes the step once. If the saga repeats the command, the stored reply is sent again.
    @KafkaHandler
    void on(Book command) {
        steps.executeOnce(REPLIES, command.sagaId(), STEP, Reply.class, () -> book(command));
    }

    /// Compensates the step. If `Cancel` arrives before its `Book`, the `Book` has no effect.
    @KafkaHandler
    void on(Cancel command) {
        steps.compensate(REPLIES, command.sagaId(), STEP, Reply.class, this::undo, new Cancelled());
    }

    private Reply book(Book command) {
        if (command.quantity() > MAX_QUANTITY || bookings.existsById(command.bookingId())) {
            AfterCommit.run(() -> LOG.info("refused a booking for {}", command.quantity()));
            return new Refused("a booking must be new, and for at most " + MAX_QUANTITY);
        }
        bookings.save(new Booking(command.bookingId(), command.quantity()));
        publish(command.bookingId(), command.quantity());
        return new Booked(command.bookingId());
    }

    private void undo(Reply reply) {
        if (reply instanceof Booked booked) {
            bookings.deleteById(booked.bookingId());
            publish(booked.bookingId(), 0);
        }
    }

    private void publish(UUID id, int quantity) {
        outbox.append(EVENTS, id.toString(), new BookingChanged(id, quantity));
        AfterCommit.run(() -> LOG.info("the booked quantity is {}", quantity));
    }
}
