package com.example.courier.booking.web;

import com.example.courier.booking.Booking;
import com.example.courier.booking.BookingRepository;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// REST endpoints to query bookings. On a secured platform, only operators have access.
@RestController
class BookingController {
    private final BookingRepository bookings;

    BookingController(BookingRepository bookings) {
        this.bookings = bookings;
    }

    @GetMapping("/bookings")
    List<BookingResource> latest() {
        return bookings.findTop20ByOrderByOrderIdDesc().stream()
                .map(BookingResource::of)
                .toList();
    }

    @GetMapping("/bookings/{orderId}")
    BookingResource booking(@PathVariable UUID orderId) {
        return bookings.findById(orderId)
                .map(BookingResource::of)
                .orElseThrow(() -> new RefusedRequestException(
                        HttpStatus.NOT_FOUND, new Violation("orderId", "has no booking", orderId)));
    }

    record BookingResource(UUID orderId, Booking.State state) {
        static BookingResource of(Booking booking) {
            return new BookingResource(booking.getId(), booking.state());
        }
    }
}
