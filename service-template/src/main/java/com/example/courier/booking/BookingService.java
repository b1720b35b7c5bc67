package com.example.courier.booking;

import static io.highwater.contracts.Topics.SAGA_REPLIES;

import com.example.courier.booking.Booking.State;
import com.example.courier.booking.Messages.Booked;
import com.example.courier.booking.Messages.BookingChanged;
import com.example.courier.booking.Messages.Cancelled;
import com.example.courier.booking.Messages.Refused;
import com.example.courier.booking.Messages.Reply;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.participant.SagaSteps;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Changes bookings. Each change is committed in one transaction with its event and its reply.
@Service
@Transactional
public class BookingService {
    private static final Logger LOG = LoggerFactory.getLogger(BookingService.class);
    private static final String STEP = "book";
    private static final int MAX_PIECES = 20;

    private final BookingRepository bookings;
    private final SagaSteps steps;
    private final Outbox outbox;

    BookingService(BookingRepository bookings, SagaSteps steps, Outbox outbox) {
        this.bookings = bookings;
        this.steps = steps;
        this.outbox = outbox;
    }

    /// Executes the saga step. A repeated command gets the stored reply, and changes nothing.
    public void book(UUID sagaId, UUID orderId, int pieces) {
        steps.executeOnce(SAGA_REPLIES, sagaId, STEP, Reply.class, () -> {
            if (pieces > MAX_PIECES) {
                return new Refused(orderId, "a booking has at most " + MAX_PIECES + " pieces");
            }
            change(orderId, State.BOOKED);
            return new Booked(orderId);
        });
    }

    /// Compensates the saga step. If the compensation arrives first, the step is blocked.
    public void cancel(UUID sagaId, UUID orderId) {
        steps.compensate(SAGA_REPLIES, sagaId, STEP, Reply.class, this::undo, new Cancelled(orderId));
    }

    /// Completes the booking of a shipped order. Creates the booking if the saga had no step for it.
    public void complete(UUID orderId) {
        change(orderId, State.COMPLETED);
    }

    private void undo(Reply reply) {
        if (reply instanceof Booked booked) {
            change(booked.orderId(), State.CANCELLED);
        }
    }

    private void change(UUID orderId, State state) {
        bookings.findById(orderId)
                .ifPresentOrElse(booking -> booking.changeTo(state), () -> bookings.save(new Booking(orderId, state)));
        outbox.append(Messages.EVENTS, orderId.toString(), new BookingChanged(orderId, state));
        AfterCommit.run(() -> LOG.info("booking is {}", state));
    }
}
