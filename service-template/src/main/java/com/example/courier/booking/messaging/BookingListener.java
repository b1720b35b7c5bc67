package com.example.courier.booking.messaging;

import com.example.courier.booking.BookingService;
import com.example.courier.booking.Messages;
import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderShipped;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Receives order events and saga commands. Each handler's parameter type selects its messages.
@Component
@KafkaListener(
        groupId = "${spring.application.name}",
        topics = {Topics.ORDERS_EVENTS, Messages.COMMANDS})
class BookingListener {
    private final BookingService bookings;

    BookingListener(BookingService bookings) {
        this.bookings = bookings;
    }

    /// Handles each event once, because the inbox drops duplicates.
    @KafkaHandler
    void on(OrderShipped event) {
        bookings.complete(event.orderId());
    }

    /// Bypasses inbox deduplication, because a saga repeats a command to get a missing reply.
    @KafkaHandler
    void on(Messages.Book command) {
        bookings.book(command.sagaId(), command.orderId(), command.pieces());
    }

    @KafkaHandler
    void on(Messages.Cancel command) {
        bookings.cancel(command.sagaId(), command.orderId());
    }
}
