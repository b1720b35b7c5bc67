package com.example.courier.booking;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The messages of this service, and their topics. Other services depend only on a message's type name and fields.
public final class Messages {
    /// The event topic, keyed by order id.
    public static final String EVENTS = "courier_events";

    /// The command topic, keyed by saga id.
    public static final String COMMANDS = "courier_commands";

    /// The event for every change of a booking.
    @MessageType("CourierBookingChanged.v1")
    public record BookingChanged(UUID orderId, Booking.State state) {}

    /// The command of the saga step.
    @MessageType("BookCourier.v1")
    public record Book(UUID sagaId, UUID orderId, int pieces) {}

    /// The command that compensates the saga step.
    @MessageType("CancelCourier.v1")
    public record Cancel(UUID sagaId, UUID orderId) {}

    /// A reply to [Book] or [Cancel].
    public sealed interface Reply {}

    @MessageType("CourierBooked.v1")
    public record Booked(UUID orderId) implements Reply {}

    @MessageType("CourierRefused.v1")
    public record Refused(UUID orderId, String detail) implements Reply {}

    @MessageType("CourierCancelled.v1")
    public record Cancelled(UUID orderId) implements Reply {}

    private Messages() {}
}
