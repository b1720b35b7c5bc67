package com.example.myproject.contracts;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The messages of the venue service. Commands and replies are keyed by saga id, and events by booking id.
public final class VenueMessages {
    public static final String COMMANDS = "venue_commands";
    public static final String REPLIES = "saga_replies";
    public static final String EVENTS = "venue_events";

    @MessageType("BookVenue.v1")
    public record Book(UUID sagaId, UUID bookingId, int quantity) {}

    @MessageType("CancelVenue.v1")
    public record Cancel(UUID sagaId) {}

    public sealed interface Reply {}

    @MessageType("VenueBooked.v1")
    public record Booked(UUID bookingId) implements Reply {}

    @MessageType("VenueRefused.v1")
    public record Refused(String detail) implements Reply {}

    @MessageType("VenueCancelled.v1")
    public record Cancelled() implements Reply {}

    @MessageType("VenueBookingChanged.v1")
    public record BookingChanged(UUID bookingId, int quantity) {}

    private VenueMessages() {}
}
