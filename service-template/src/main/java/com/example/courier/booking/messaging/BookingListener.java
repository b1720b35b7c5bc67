package com.example.courier.booking.messaging;

import com.example.courier.booking.BookingService;
import com.example.courier.booking.Messages;
import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.outbox.consume.EveryDelivery;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Receives the events of orders and the commands of sagas. The type of its parameter selects a handler's messages.
@Component
@KafkaListener(
        groupId = "${spring.application.name}",
        topics = {Topics.ORDERS_EVENTS, Messages.COMMANDS})
class BookingListener {
    private final BookingService bookings;

    BookingListener(BookingService bookings) {
        this.bookings = bookings;
    }

    /// The inbox lets each event take effect once.
    @KafkaHandler
    void on(OrderShipped event) {
        bookings.complete(event.orderId());
    }

    /// A saga repeats a command whose reply is missing, so a command passes the inbox every time.
    @KafkaHandler
    @EveryDelivery
    void on(Messages.Book command) {
        bookings.book(command.sagaId(), command.orderId(), command.pieces());
    }

    @KafkaHandler
    @EveryDelivery
    void on(Messages.Cancel command) {
        bookings.cancel(command.sagaId(), command.orderId());
    }
}
